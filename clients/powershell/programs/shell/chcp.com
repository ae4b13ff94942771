#!/bin/sh
# Windows scripts switch the console to UTF-8 with "chcp.com 65001". Here it is UTF-8 already.
exit 0
