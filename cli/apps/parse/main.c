/* tally-parse: reads outside files for the other programs, without their keys. */
#include "brand/picture.h"
#include "confine/confined.h"
#include "intake/xml_part.h"
#include "mail/email.h"
#include "paper/binder.h"

int main(void)
{
    static const struct tl_confined_job *const jobs[] = {
        &tl_mime_job,    &tl_mime_words_job, &tl_zip_names_job,   &tl_xml_job,
        &tl_picture_job, &tl_binder_job,     &tl_confinement_job, NULL};

    return tl_confined_serve(jobs);
}
