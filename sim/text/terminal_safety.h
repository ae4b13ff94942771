#ifndef SIM_TEXT_TERMINAL_SAFETY_H
#define SIM_TEXT_TERMINAL_SAFETY_H
#include <stdio.h>

/* Writes the text with a ? for each control or bidirectional character, other than line feeds and
 * tabs, so that a user's text cannot move the cursor or hide other text. */
void terminal_write_safely(FILE *stream, const char *text);

#endif
