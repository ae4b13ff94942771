#ifndef SIM_TRAINING_DASHBOARD_PROPERTY_TEXT_H
#define SIM_TRAINING_DASHBOARD_PROPERTY_TEXT_H
/* ClusAPI properties as the inspector and its forms show and set them. */
#include "model/properties/property_list.h"
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"
#include "sim/text/string_list.h"

/* A row of property_meanings.def. */
struct property_meaning {
  enum property_row row;
  bool is_unit; /* it then holds for every number */
  uint32_t number;
  const char *words;
};

/* Returns the property's next row, or NULL.  `after` begins as NULL. */
const struct property_meaning *property_text_meaning(enum property_row row,
                                                     const struct property_meaning *after);

/* Adds a string, or those of a list.  Returns false if one of them is too long. */
bool property_text_strings(const struct property_item *item, struct string_list *strings);

/* Reads a string property.  One that is too long is read as "". */
void property_text_read(const struct cluster *cluster, struct property_holder holder,
                        enum property_row row, char text[NAME_BYTES_MAX]);

/* The name of the object that has the property. */
const char *property_text_holder(const struct cluster *cluster, struct property_holder holder);

/* Appends the command that sets the property, without the value at its end. */
void property_text_setter(const struct cluster *cluster, struct property_holder holder,
                          const struct property_schema *schema, struct text *line);

#endif
