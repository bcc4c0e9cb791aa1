/* Writes Prometheus's text format, version 0.0.4. */
#include "tl/health.h"

void tl_metric_begin(FILE *to, const char *name, const char *help)
{
    const char *last = strrchr(name, '_');

    (void)fprintf(to, "# HELP %s %s\n# TYPE %s %s\n", name, help, name,
                  last != NULL && strcmp(last, "_total") == 0 ? "counter" : "gauge");
}

void tl_metric_sample(FILE *to, const char *name, const char *label, struct tl_bytes label_value,
                      double value)
{
    (void)fprintf(to, "%s{%s=\"", name, label);
    for (size_t i = 0; i < label_value.len; i++) {
        const int c = label_value.ptr[i];

        if (c == '\\' || c == '"' || c == '\n')
            (void)fputc('\\', to);
        (void)fputc(c == '\n' ? 'n' : c, to);
    }
    (void)fprintf(to, "\"} %.15g\n", value);
}

void tl_metric(FILE *to, const char *name, const char *help, double value)
{
    tl_metric_begin(to, name, help);
    (void)fprintf(to, "%s %.15g\n", name, value);
}
