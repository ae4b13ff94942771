#ifndef MODEL_RESOURCES_VOLUME_PATH_H
#define MODEL_RESOURCES_VOLUME_PATH_H
/* Parses path prefixes in the forms listed in sdk-api clustergetvolumepathname. Both kinds of slash
 * are separators, and case is ignored. */
#include <stddef.h>

/* The length of the path's root ("S:", "\\?\S:" or "\\?\Volume{...}"), or 0 if it has none. */
size_t volume_root(const char *path);

/* The length of the prefix that names a folder in ClusterStorage, or 0. Sets *name to the offset of
 * the folder's name. Does not check that the volume exists. */
size_t volume_shared_folder(const char *path, size_t *name);

/* The length of `wanted` if it matches whole components at the start of the path, or 0. */
size_t volume_path_part(const char *path, const char *wanted);

#endif
