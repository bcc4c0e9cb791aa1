/* yaml_file.h -- policies, mappings and other YAML that people wrote, whatever their editor
 * made of the bytes (text.h). */
#ifndef TL_YAML_FILE_H
#define TL_YAML_FILE_H

#include "tl/yaml.h"

/* tl_yaml_file is tl_yaml_load for such a file. */
TL_MUST_USE enum tl_status tl_yaml_file(struct tl_yaml *doc, const char *path, struct tl_why *why);

#endif
