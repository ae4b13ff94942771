# Downloads a file, and prints the reason if that fails.  A bare system has neither curl nor wget.
# Usage: cmake -DURL=... -DFILE=... -DPATIENCE=SECONDS -P download.cmake
file(DOWNLOAD "${URL}" "${FILE}" INACTIVITY_TIMEOUT ${PATIENCE} TLS_VERIFY ON STATUS status)
list(POP_FRONT status code reason)
if(NOT code EQUAL 0)
  message("${reason}")
endif()
