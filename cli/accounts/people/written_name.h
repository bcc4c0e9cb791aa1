/* written_name.h -- a name as a person would write it, out of the form in which books keep it.
 * Pure. */
#ifndef TL_PEOPLE_WRITTEN_NAME_H
#define TL_PEOPLE_WRITTEN_NAME_H

struct tl_written_name {
    char text[204]; /* personal data */
};

/* "Acme:Warehouse" becomes "Acme", and "Able, Ann" becomes "Ann Able".  Without `of_person` it may
 * be a firm's, such as "Baker, Donelson", which is turned only if a common given name follows the
 * comma. */
struct tl_written_name tl_name_ordered(const char *name, bool of_person);
/* The same, and a person's name that is all in capitals gets small letters. */
struct tl_written_name tl_name_written(const char *name, bool of_person);

#endif
