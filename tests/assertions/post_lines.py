"""Posts its arguments to the server that started it, and exits with 1 at the first line that has failed."""

import json
import os
import sys
import urllib.request

opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
for line in sys.argv[1:]:
    request = urllib.request.Request(
        os.environ["WSFCSIM_URL"] + "/api/command",
        json.dumps({"line": line}).encode(),
        {"Content-Type": "application/json", "Authorization": "Bearer " + os.environ["WSFCSIM_TOKEN"]},
    )
    with opener.open(request) as response:
        answer = json.load(response)
    print(answer["output"], end="")
    if not answer["succeeded"]:
        sys.exit(1 if answer["failed"] else 2)
