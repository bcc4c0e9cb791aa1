/* The page of a case's dossier or of a tradeline's proof: one file of HTML, no scripts, nothing
 * fetched, good on paper. */
#include "dossier.h"

#include "tl/base64.h"
#include "tl/hash.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/shown.h"

struct page {
    FILE *to;
    const struct tl_json *model;
    const struct tl_json *tradeline; /* NULL: the page is about a whole case */
    struct tl_currency currency;
};

/* On a narrow screen each row of a table is a small block of its own, so that no column is
 * cut, however large the amounts. */
static const char style[] =
    ":root{--ink:#1c2321;--soft:#56625e;--line:#d9ddd7;--paper:#fff;--ground:#eef0ea;"
    "--good:#1d5b4c;--tint:#eaf2ee;--warn:#8a4b08}"
    "*{box-sizing:border-box}"
    "body{margin:0;background:var(--ground);color:var(--ink);overflow-wrap:anywhere;"
    "font:15px/1.5 'Source Sans 3','Noto Sans','Liberation Sans',Arial,sans-serif}"
    "main{max-width:54rem;margin:2rem auto;background:var(--paper);padding:3rem 3.5rem;"
    "box-shadow:0 1px 3px #0002}"
    "h1,h2{font-family:'Source Serif 4','Noto Serif','Liberation Serif',Georgia,serif;"
    "font-weight:600;line-height:1.2}"
    "h1{font-size:2rem;margin:.2rem 0 .5rem}"
    "h2{font-size:1.25rem;margin:2.4rem 0 .8rem;padding-top:.9rem;border-top:2px solid var(--ink)}"
    "p{margin:.4rem 0}.soft{color:var(--soft)}"
    "code,.hash{font:.82em 'Noto Sans Mono','Liberation Mono',monospace}"
    "h1 code{font-size:.62em;white-space:nowrap}"
    ".kicker{text-transform:uppercase;letter-spacing:.09em;font-size:.75rem;color:var(--soft)}"
    ".verdict{background:var(--tint);border-left:5px solid var(--good);padding:1rem 1.3rem;"
    "margin:1.6rem 0}"
    ".verdict strong{color:var(--good);font-size:1.1rem;display:block}"
    ".facts{display:grid;grid-template-columns:repeat(4,1fr);gap:1px;background:var(--line);"
    "border:1px solid var(--line);margin:1.4rem 0}"
    ".facts div{background:var(--paper);padding:.7rem .9rem}"
    ".facts b{display:block;font-size:1.1rem;font-weight:600}"
    "table{border-collapse:collapse;width:100%;margin:.6rem 0 1.6rem}"
    "th{font-weight:600;text-align:left;font-size:.8rem;color:var(--soft);"
    "border-bottom:1px solid var(--ink)}"
    "th,td{padding:.34rem .6rem .34rem 0;vertical-align:top}"
    "td{border-bottom:1px solid var(--line)}"
    "td:first-child{white-space:nowrap}"
    ".n{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap;padding-right:0;"
    "padding-left:1rem}"
    ".sums td:first-child::first-letter{text-transform:uppercase}"
    "tfoot td{border-bottom:3px double var(--ink);border-top:1px solid var(--ink);"
    "font-weight:600}"
    ".warn{color:var(--warn)}"
    "ol{list-style:none;margin:1rem 0 0;padding:0}"
    ".line>li{display:grid;grid-template-columns:6.2rem minmax(0,1fr)}"
    ".line time{color:var(--soft);font-variant-numeric:tabular-nums}"
    ".line>li>div{border-left:2px solid var(--line);padding:0 0 1.05rem 1.4rem;position:relative}"
    ".line>li:last-child>div{border-color:transparent}"
    ".line>li>div::before{content:'';position:absolute;left:-7px;top:.42rem;width:12px;height:12px;"
    "border-radius:50%;background:var(--good);border:2px solid var(--paper)}"
    ".line .decision>div::before{background:var(--paper);border:2px solid var(--soft);width:10px;"
    "height:10px;left:-6px}"
    ".line b{font-weight:600}.line .decision b{font-weight:400}"
    ".line p{margin:0;font-size:.94em;color:var(--soft)}"
    ".tag{float:right;font-size:.84em;color:var(--soft);margin-left:1rem;white-space:nowrap}"
    ".evidence{display:inline-block;border:1px solid var(--good);color:var(--good);"
    "padding:.4rem .9rem;text-decoration:none;margin:.4rem 0}"
    "pre{background:var(--ground);padding:.8rem 1rem;margin:.6rem 0;white-space:pre-wrap;"
    "font:.84rem/1.5 'Noto Sans Mono','Liberation Mono',monospace}"
    ".paper{display:none}";
static const char style_narrow_and_paper[] =
    "@media screen and (max-width:46rem){main{margin:0;padding:1.2rem}h1{font-size:1.5rem}"
    "h1 code{display:block;font-size:.56em;margin-top:.3rem}"
    ".facts{grid-template-columns:1fr 1fr}"
    ".line>li{grid-template-columns:minmax(0,1fr)}.line time{padding-left:1.4rem;font-size:.85rem;"
    "border-left:2px solid var(--line)}"
    "table,tbody,tfoot{display:block}thead{display:none}td,tfoot td{border:0;padding:0}"
    "tr{display:grid;border-bottom:1px solid var(--line);padding:.5rem 0}"
    ".postings tr{grid-template-columns:auto 1fr auto;column-gap:.7rem}"
    ".postings td:nth-child(1),.postings td:nth-child(3),.postings td:nth-child(5){"
    "font-size:.82rem;color:var(--soft);grid-row:2}"
    ".postings td:nth-child(2){grid-area:1/1/2/3}.postings td:nth-child(4){grid-area:1/3}"
    ".postings td:nth-child(3){text-align:left;white-space:normal}"
    ".postings td:nth-child(3):not(:empty)::before{content:'record '}"
    ".postings td:nth-child(5)::before{content:'balance '}"
    ".postings tfoot tr{border-top:1px solid var(--ink);border-bottom:3px double var(--ink)}"
    ".postings tfoot td:nth-child(5){grid-area:1/3;font-size:1rem;color:var(--ink)}"
    ".postings tfoot td:nth-child(5)::before{content:none}"
    ".sums tr{grid-template-columns:1fr 1fr;column-gap:1.4rem}"
    ".sums td:first-child{grid-column:1/-1;font-weight:600}"
    ".n{padding:0}.postings tfoot td:nth-child(odd):not(:last-child){display:none}"
    ".sums .n{display:flex;justify-content:space-between;gap:1rem}"
    ".sums .n::before{color:var(--soft)}"
    ".sums td:nth-child(2)::before{content:'Charged'}"
    ".sums td:nth-child(3)::before{content:'Adjusted'}"
    ".sums td:nth-child(4)::before{content:'Paid'}.sums td:nth-child(5)::before{content:'Owed'}}"
    "@page{margin:18mm 16mm;@bottom-right{font:8pt sans-serif;"
    "content:'Page ' counter(page) ' of ' counter(pages)}}"
    "@media print{body{background:none;font-size:9.5pt}main{box-shadow:none;margin:0;padding:0;"
    "max-width:none}h2{break-after:avoid;margin-top:1.8rem}"
    "tr,.line>li,.verdict,.facts,.sums{break-inside:avoid}p{orphans:3;widows:3}"
    ".verdict,.facts,.line>li>div::before{print-color-adjust:exact}"
    ".evidence{display:none}.paper{display:block}}"
    /* A browser would print the total below each page's part of the statement. */
    "@media print{tfoot{display:table-row-group}}";

/* ---- text ---- */

static void put(const struct page *p, const char *html)
{
    (void)fputs(html, p->to);
}

/* Text from the ledger is data: nothing in it is markup, or turns the line around. */
static void put_text(const struct page *p, const char *text)
{
    size_t wide = 1;

    for (const char *at = text == NULL ? "" : text; *at != '\0'; at++) {
        uint32_t unseen = tl_unseen(at, &wide);

        if (unseen != 0 && (wide > 1u || unseen < 0x80)) { /* a word may be cut in a character */
            (void)fprintf(p->to, "\\u%04x", (unsigned)unseen);
            at += wide - 1u;
        } else if (wide > 1u) {
            (void)fwrite(at, 1, wide, p->to);
            at += wide - 1u;
        } else if (*at == '<')
            put(p, "&lt;");
        else if (*at == '>')
            put(p, "&gt;");
        else if (*at == '&')
            put(p, "&amp;");
        else if (*at == '"')
            put(p, "&quot;");
        else
            (void)fputc(*at, p->to);
    }
}

/* Between two pieces of markup. */
static void put_in(const struct page *p, const char *before, const char *text, const char *after)
{
    put(p, before);
    put_text(p, text);
    put(p, after);
}

static void put_amount(const struct page *p, int64_t minor)
{
    char digits[24];
    char text[TL_MONEY_TEXT];

    TL_FORMAT(digits, "%" PRId64, minor);
    tl_money_digits(text, digits, &p->currency, TL_MONEY_GROUPED);
    put(p, minor < 0 ? "\xe2\x88\x92" : "");
    put_text(p, text + (minor < 0));
}

/* An amount with its currency, between two pieces of markup. */
static void put_money(const struct page *p, const char *before, int64_t minor, const char *after)
{
    put(p, before);
    put_amount(p, minor);
    put_in(p, " ", p->currency.code, after);
}

static void put_cell(const struct page *p, int64_t minor)
{
    put(p, "<td class=\"n\">");
    put_amount(p, minor);
    put(p, "</td>");
}

static void put_names(const struct page *p, const struct tl_json *names)
{
    size_t count = tl_json_count(names);

    for (size_t i = 0; i < count; i++) {
        put(p, i == 0 ? "" : i + 1 == count ? " and " : ", ");
        put_text(p, tl_json_chars(tl_json_at(names, i)));
    }
}

/* "since_then" reads "since then". */
static void put_word(const struct page *p, const char *word)
{
    char text[128];

    tl_dossier_label(text, sizeof text, word);
    put_text(p, text);
}

/* ---- the head ---- */

static void put_verdict(const struct page *p)
{
    const struct tl_json *proof = tl_json_get(p->model, "proof");
    const bool whole = !tl_json_get_bool(p->tradeline, "began_late") &&
                       tl_json_get_int(p->tradeline, "omitted") == 0;

    (void)fprintf(p->to,
                  "<section class=\"verdict\"><strong>Proven: %s%zu records of this %s%s</strong>"
                  "<p>As of block %" PRId64 " of the ledger, ",
                  whole ? "all " : "", tl_json_count(tl_json_get(p->model, "leaves")),
                  p->tradeline != NULL ? "tradeline" : "case",
                  whole ? ", and that there are no others" : "", tl_json_get_int(proof, "height"));
    put(p, TL_DATE((int32_t)(tl_json_get_int(proof, "time_ms") / 86400000)));
    put(p, ". Signed by ");
    put_names(p, tl_json_get(proof, "signers"));
    if (tl_json_get(proof, "quorum") != NULL)
        (void)fprintf(p->to, "; %" PRId64 " of the ledger's %" PRId64 " members must sign, and did",
                      tl_json_get_int(proof, "quorum"), tl_json_get_int(proof, "members"));
    else
        put(p, "; as many as must sign by then");
    put(p, ". Each entry also bears the signature of who wrote it.</p></section>");
}

static void put_fact(const struct page *p, const char *name, const char *value)
{
    put_in(p, "<div><span class=\"kicker\">", name, "</span><b>");
    put_word(p, value);
    put(p, "</b></div>");
}

/* What the amount owed leaves out.  Interest is booked only when an entry needs the balance. */
static void put_beside_owed(const struct page *p, const struct tl_json *record)
{
    if (*tl_json_get_str(record, "accrued_on") != '\0' && tl_json_get_int(record, "owed_minor") > 0)
        put_in(p, "<p>The amount owed includes interest until ",
               tl_json_get_str(record, "accrued_on"),
               ". Any interest since then is not on this page.</p>");
    if (tl_json_get_int(record, "credit_minor") != 0)
        put_money(p, "<p>Credit in the customer's favor: ", tl_json_get_int(record, "credit_minor"),
                  ".</p>");
    if (tl_json_get_int(record, "written_off_minor") > 0 &&
        !tl_json_get_bool(record, "rest_forgiven"))
        put_money(p, "<p>The amount owed leaves out ", tl_json_get_int(record, "written_off_minor"),
                  " that was written off and has not been paid.</p>");
}

static void put_head(const struct page *p)
{
    const struct tl_json *record = tl_json_get(p->model, "record");

    put_in(p, "<header><span class=\"kicker\">Dossier \xc2\xb7 ",
           tl_json_get_str(p->model, "ledger"), "</span><h1>");
    put(p, "Case <code>");
    put_text(p, tl_json_get_str(p->model, "case"));
    put(p,
        "</code></h1><p class=\"soft\">Statement, history and proof of one debt, from the ledger "
        "that its creditor, its collection agencies and credit bureaus keep together.</p>");
    put(p, "<p class=\"soft\">Nothing about people is on this page: no name, no address, no day of "
           "birth. What stands on the ledger stands there for good, so its members keep personal "
           "data apart from it, where it can be erased. The creditor can tell whose debt this is."
           "</p></header>");
    put_verdict(p);
    put_money(p, "<div class=\"facts\"><div><span class=\"kicker\">Owed</span><b>",
              tl_json_get_int(record, "owed_minor"), "</b></div>");
    put_fact(p, "Stage", tl_json_get_str(record, "stage"));
    put_fact(p, "Creditor", tl_json_get_str(record, "owner"));
    put_fact(p, "Held by", tl_json_get_str(record, "holder"));
    put(p, "</div>");
    put_beside_owed(p, record);
}

static void put_tradeline_head(const struct page *p)
{
    const char *bureau = tl_json_get_str(p->tradeline, "bureau");

    put_in(p, "<header><span class=\"kicker\">Tradeline \xc2\xb7 ",
           tl_json_get_str(p->model, "ledger"), "</span><h1>Case <code>");
    put_in(p, "", tl_json_get_str(p->model, "case"), "</code></h1><p class=\"soft\">What ");
    put_in(p, "", tl_json_get_str(p->tradeline, "furnisher"), " reported about this debt to ");
    put_in(p, *bureau != '\0' ? "the credit bureau " : "credit bureaus outside the ledger", bureau,
           ", and each dispute with its answer. A Metro 2 record in this file holds personal data "
           "of everybody who owes the debt. Its dates are MMDDYYYY, and its amounts are whole "
           "dollars.</p></header>");
    put_verdict(p);
    if (tl_json_get_bool(p->tradeline, "began_late"))
        put(p, "<p class=\"warn\">This debt may have been reported before the ledger kept such "
               "lists. Records from that time are not here.</p>");
    if (tl_json_get_int(p->tradeline, "omitted") != 0)
        (void)fprintf(
            p->to,
            "<p class=\"warn\">The list is full. Later records that are not here: %" PRId64 ".</p>",
            tl_json_get_int(p->tradeline, "omitted"));
}

/* ---- the statement ---- */

static void put_buckets(const struct page *p, const struct tl_json *statement)
{
    const struct tl_json *buckets = tl_json_get(statement, "buckets");

    put(p,
        "<table class=\"sums\">"
        "<thead><tr><th>Of which</th><th class=\"n\">Charged</th><th "
        "class=\"n\">Adjusted</th><th class=\"n\">Paid</th><th class=\"n\">Owed</th></tr></thead>"
        "<tbody>");
    TL_EACH_ITEM (row, buckets) {
        put_in(p, "<tr><td>", tl_json_get_str(row, "bucket"), "</td>");
        put_cell(p, tl_json_get_int(row, "charged_minor"));
        put_cell(p, tl_json_get_int(row, "adjusted_minor"));
        put_cell(p, tl_json_get_int(row, "paid_minor"));
        put_cell(p, tl_json_get_int(row, "owed_minor"));
        put(p, "</tr>");
    }
    put(p, "</tbody></table>");
}

static void put_posting(const struct page *p, const struct tl_json *row)
{
    put_in(p, "<tr><td>", tl_json_get_str(row, "date"), "</td><td>");
    put_text(p, tl_json_get_str(row, "what"));
    (void)fprintf(p->to, "</td><td class=\"n soft\">%" PRId64 "</td>",
                  tl_json_get_int(row, "leaf"));
    put_cell(p, tl_json_get_int(row, "amount_minor"));
    put_cell(p, tl_json_get_int(row, "balance_minor"));
    put(p, "</tr>");
}

static void put_statement(const struct page *p)
{
    const struct tl_json *statement = tl_json_get(p->model, "statement");
    const struct tl_json *postings = tl_json_get(statement, "postings");
    int64_t rest = tl_json_get_int(statement, "not_itemised_minor");

    put_in(p, "<section id=\"statement\"><h2>Statement</h2><p class=\"soft\">Amounts in ",
           p->currency.code, ", as the ledger has posted them.</p>");
    put(p, "<table class=\"postings\"><thead><tr><th>Date</th><th>What</th>"
           "<th class=\"n\">Record</th><th class=\"n\">Amount</th><th class=\"n\">Balance</th>"
           "</tr></thead><tbody>");
    TL_EACH_ITEM (posting, postings)
        put_posting(p, posting);
    if (rest != 0) {
        put(p, "<tr class=\"warn\"><td></td><td>Not itemised by the records above</td><td></td>");
        put_cell(p, rest);
        put_cell(p, tl_json_get_int(statement, "owed_minor"));
        put(p, "</tr>");
    }
    put(p,
        "</tbody><tfoot><tr><td></td><td>Owed, as the case's record says</td><td></td><td></td>");
    put_cell(p, tl_json_get_int(statement, "owed_minor"));
    put(p, "</tr></tfoot></table>");
    put_buckets(p, statement);
    if (tl_json_get_int(statement, "unapplied_minor") != 0)
        put_money(p, "<p>Received and not yet applied: ",
                  tl_json_get_int(statement, "unapplied_minor"), ".</p>");
    put(p, "</section>");
}

/* ---- the timeline ---- */

struct details {
    const struct page *page;
    size_t count;
};

/* Hashes and ids are for programs: they are among the proofs. */
static bool is_hex(const char *text)
{
    size_t len = strspn(text, "0123456789abcdef");

    return text[len] == '\0' && (len == 2u * TL_HASH_BYTES || len == 2u * TL_ID_BYTES);
}

/* Codes, places in lists and templates: a person could only wonder. */
static bool is_for_programs(const char *key)
{
    static const char *const hidden[] = {"about",    "currency", "removed", "account_status",
                                         "bureaus",  "cycle",    "marks",   "part",
                                         "template", "tier",     "version", "zones"};

    return TL_IS_AMONG(key, hidden);
}

/* Hundredths of a percent and minutes of the day read as people write them. */
static void put_number(const struct page *p, const char *key, int64_t number)
{
    if (tl_ends_with(key, "_minor"))
        put_amount(p, number);
    else if (tl_ends_with(key, "_bp"))
        (void)fprintf(p->to, "%" PRId64 ".%02" PRId64 " %%", number / 100, number % 100);
    else if (tl_ends_with(key, "_min"))
        (void)fprintf(p->to, "%02" PRId64 ":%02" PRId64, number / 60, number % 60);
    else
        (void)fprintf(p->to, "%" PRId64, number);
}

static void put_key(const struct page *p, const char *key)
{
    size_t unit = tl_ends_with(key, "_bp") ? 3 : tl_ends_with(key, "_min") ? 4 : 0;
    TL_TEXT(text, "%.*s", (int)(strlen(key) - unit), key);

    put_word(p, text);
}

/* One field of a body, where it says something. */
static void put_detail(struct details *d, const char *key, const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    int64_t number = 0;
    bool is_number = tl_json_number(value, &number);
    bool truth = false;
    /* A court compares this one hash with the paper before it. */
    bool document = text != NULL && strcmp(key, "document") == 0;

    (void)tl_json_truth(value, &truth);
    /* The title leaves these open, so a no must be said too. */
    if (!truth && (strcmp(key, "allowed") == 0 || strcmp(key, "delivered") == 0)) {
        put_in(d->page, d->count++ == 0 ? "not " : " \xc2\xb7 not ", key, "");
        return;
    }
    if ((text == NULL || *text == '\0') && !(is_number && number != 0) && !truth)
        return;
    if (is_for_programs(key) || (text != NULL && is_hex(text) && !document))
        return;
    put(d->page, d->count++ == 0 ? "" : " \xc2\xb7 ");
    put_key(d->page, key);
    put(d->page, truth ? "" : " ");
    if (document)
        put_in(d->page, "<span class=\"hash\">", text, "</span>");
    else if (text != NULL)
        put_word(d->page, text);
    else if (is_number)
        put_number(d->page, key, number);
}

/* A rule's name is for programs; what it rests on is for people. */
static void put_source(const struct page *p, const struct tl_json *row, bool entry)
{
    const char *citation = tl_json_get_str(row, "citation");

    if (entry) {
        put_in(p, "Recorded and signed by ", tl_json_get_str(row, "author"), "");
        put_in(p, *tl_json_get_str(row, "ref") == '\0' ? "" : ", reference ",
               tl_json_get_str(row, "ref"), "");
    } else if (*citation != '\0') {
        put_in(p, "Follows from: ", citation, "");
    } else {
        put_in(p, "Follows from rule ", tl_json_get_str(row, "rule"), "");
    }
}

/* What the contract found when it executed a report. */
static void put_judgment(const struct page *p, const struct tl_json *row)
{
    const int64_t violations = tl_json_get_int(row, "violations");

    if (violations != 0)
        (void)fprintf(p->to,
                      "<p><span class=\"warn\">Not allowed.</span> Violations of the policy or the "
                      "law that the ledger found in this report: %" PRId64 ".",
                      violations);
    else if (*tl_json_get_str(row, "eligible_on") == '\0')
        put(p, "<p>The ledger found no violation in this report, <span class=\"warn\">but reports "
               "began before the policy permitted them.</span>");
    else
        put_in(p, "<p>Allowed. The policy has permitted reports since ",
               tl_json_get_str(row, "eligible_on"),
               ", and the ledger found no violation of the law in this one.");
    put_in(p, " Policy <span class=\"hash\">", tl_json_get_str(row, "policy"), "</span></p>");
}

static void put_metro2(const struct page *p, const struct tl_json *row)
{
    const struct tl_json *fields = tl_json_get(row, "record_fields");

    put_in(p,
           "<p>The ledger has this SHA-256 of a salt and the Metro 2 record: <span class=\"hash\">",
           tl_json_get_str(row, "record_hash"), "</span></p>");
    if (fields == NULL) {
        put(p, "<p>The record itself is not in this file.</p>");
        return;
    }
    put_in(p, "<p><a download=\"record.bin\" href=\"data:application/x-metro2;base64,",
           tl_json_get_str(row, "salted_record"),
           "\">The salt of 32 bytes, and the record</a></p>");
    put(p, tl_json_count(fields) != 0 ? "<pre>" : "");
    TL_EACH_ITEM (field, fields) {
        put_in(p, "", tl_json_get_str(field, "label"), ": ");
        put_in(p, "", tl_json_get_str(field, "value"), "\n");
    }
    put(p, tl_json_count(fields) != 0 ? "</pre>" : "");
}

static void put_leaf(const struct page *p, const struct tl_json *row)
{
    bool entry = strcmp(tl_json_get_str(row, "kind"), "entry") == 0;
    const struct tl_json *body = tl_json_get(row, "body");
    struct details details = {p, 0};

    put_in(p, entry ? "<li class=\"entry\"><time>" : "<li class=\"decision\"><time>",
           tl_json_get_str(row, "date"), "</time><div>");
    (void)fprintf(p->to, "<span class=\"tag\">record %" PRId64 "</span><b>",
                  tl_json_get_int(row, "leaf"));
    put_text(p, tl_json_get_str(row, "title"));
    put(p, "</b><p>");
    if (body != NULL)
        TL_EACH_MEMBER (member, body)
            put_detail(&details, member.key, member.value);
    put(p, details.count == 0 ? "" : "<br>");
    put_source(p, row, entry);
    put(p, "</p>");
    if (tl_json_get(row, "violations") != NULL)
        put_judgment(p, row);
    if (tl_json_get(row, "record_hash") != NULL)
        put_metro2(p, row);
    put(p, "</div></li>");
}

/* Such a leaf only reminds members of their work. */
static bool is_chore(const struct tl_json *row)
{
    return tl_json_has_str(row, "type", "ACTION_DUE");
}

static void put_timeline(const struct page *p)
{
    const struct tl_json *leaves = tl_json_get(p->model, "leaves");
    size_t chores = 0;

    TL_EACH_ITEM (leave, leaves)
        chores += is_chore(leave);
    put(p, "<section id=\"timeline\"><h2>Timeline</h2><p class=\"soft\">Filled: what a member "
           "recorded "
           "and signed. Hollow: what followed from the rules.");
    if (chores != 0)
        (void)fprintf(p->to, " %zu %s in the evidence only: members' reminders to themselves.",
                      chores, chores == 1 ? "record is" : "records are");
    put(p, "</p><ol class=\"line\">");
    TL_EACH_ITEM (item, leaves)
        if (!is_chore(item))
            put_leaf(p, item);
    put(p, "</ol></section>");
}

/* ---- the proof ---- */

static void put_row(const struct page *p, const char *name, const char *value)
{
    put_in(p, "<tr><td>", name, "</td><td class=\"hash\">");
    put_text(p, value);
    put(p, "</td></tr>");
}

static void put_roots(const struct page *p)
{
    const struct tl_json *proof = tl_json_get(p->model, "proof");
    char text[64];

    put(p, "<table class=\"proof\"><tbody>");
    put_row(p, "Ledger (chain id)", tl_json_get_str(proof, "chain_id"));
    TL_EACH_ITEM (height, tl_json_get(proof, "breaks")) {
        int64_t number = 0;

        (void)tl_json_number(height, &number);
        TL_FORMAT(text, "%" PRId64, number);
        put_row(p, "A successor ledger took over after block", text);
    }
    TL_FORMAT(text, "%" PRId64, tl_json_get_int(proof, "height"));
    put_row(p, "Block height", text);
    put_row(p, "Block", tl_json_get_str(proof, "block"));
    put(p, "</tbody></table>");
}

static void put_base64(const struct page *p, struct tl_bytes bytes)
{
    size_t room = 4u * (bytes.len / 3u + 1u);
    struct tl_buf out = tl_buf(tl_mem_new(room, 1), room);

    tl_base64_write(&out, bytes);
    (void)fwrite(out.ptr, 1, out.len, p->to);
    tl_mem_free(out.ptr);
}

static const char tradeline_limits[] =
    "<section id=\"limits\"><h2>What this file does not prove</h2><p>It does not prove that the "
    "debt is owed, or that a reported fact is true. The ledger judged each report by the facts and "
    "the compliance rules that its members had recorded by then. Checking those judgments again "
    "takes "
    "an audit of the whole ledger.</p><p>It does not show what a bureau told lenders, what other "
    "furnishers or bureaus did, or what was sent without a record on the ledger. Of a bureau "
    "outside the ledger it has only what the furnisher recorded. The words and documents of a "
    "dispute are not in it.</p></section>";

static void put_proof(const struct page *p, struct tl_bytes evidence)
{
    put(p, "<section id=\"proof\"><h2>Proof</h2><p>The ledger only grows. Its members signed the "
           "block below, which stands for every record above");
    put(p, p->tradeline != NULL
               ? " and for their list, so no one of them can change, add or leave out a record. "
                 "Entries that were refused are not on the list.</p>"
               : ", for their number and for what is owed, so no one of them can change, add or "
                 "leave out a record. Entries without effect, made before the debt was on the "
                 "ledger or put off by it, are not part of the case.</p>");
    put_roots(p);
    put(p, "<p>This page is made of the evidence it carries, to the byte. Whoever has the ledger's "
           "genesis file can check both, with no network and no one's help:</p><pre>");
    if (p->tradeline == NULL)
        put(p, "tally case dossier --verify dossier.html --genesis genesis.tally\n");
    put(p, "tally-verify dossier dossier.html --genesis genesis.tally</pre>"
           "<p>Take the genesis file from somebody you trust, not from who gave you this page, and "
           "compare its chain id.</p>");
    put(p, "<p><a class=\"evidence\" download=\"dossier.receipt\" " TL_DOSSIER_EVIDENCE_MARK);
    put_base64(p, evidence);
    (void)fprintf(p->to, "\">The evidence, %zu bytes</a></p>", evidence.len);
    put(p, "<p class=\"paper\">Paper proves nothing: ask for the file of this page, which carries "
           "the evidence.</p></section>");
}

/* ---- the whole ---- */

void tl_dossier_seal(char out[TL_DOSSIER_SEAL_BYTES + 1u], struct tl_bytes before)
{
    struct tl_hash hash;
    char hex[2u * TL_HASH_BYTES + 1u];

    tl_hash_plain(&hash, before);
    tl_hex(hex, tl_bytes(hash.b, sizeof hash.b));
    TL_FORMAT_INTO(out, TL_DOSSIER_SEAL_BYTES + 1u, "<!-- sha256 %s -->\n", hex);
}

struct tl_bytes tl_dossier_page(const struct tl_json *model, struct tl_bytes evidence)
{
    const struct tl_json *statement = tl_json_get(model, "statement");
    char seal[TL_DOSSIER_SEAL_BYTES + 1u];
    char *text = NULL;
    size_t len = 0;
    struct page p = {.to = tl_mem_stream(&text, &len),
                     .model = model,
                     .tradeline = tl_json_get(model, "tradeline"),
                     .currency = {.code = "USD", .decimals = 2}}; /* as Metro 2 has it */

    if (p.tradeline == NULL) {
        p.currency.decimals = (uint32_t)tl_json_get_int(statement, "decimals");
        TL_COPY(p.currency.code, tl_json_get_str(statement, "currency_code"));
    }
    put(&p, "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta "
            "name=\"viewport\" content=\"width=device-width,initial-scale=1\"><meta "
            "http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
            "'unsafe-inline'\"><title>");
    put_in(&p, p.tradeline != NULL ? "Tradeline of case " : "Dossier of case ",
           tl_json_get_str(model, "case"), "</title><style>");
    put(&p, style);
    put(&p, style_narrow_and_paper);
    put(&p, TL_DOSSIER_EDITION_MARK "</head><body><main>");
    if (p.tradeline != NULL) {
        put_tradeline_head(&p);
    } else {
        put_head(&p);
        put_statement(&p);
    }
    put_timeline(&p);
    put(&p, p.tradeline != NULL ? tradeline_limits : "");
    put_proof(&p, evidence);
    put(&p, "</main></body></html>\n");
    if (fflush(p.to) != 0)
        tl_mem_out();
    tl_dossier_seal(seal, tl_bytes(text, len));
    put(&p, seal);
    if (fclose(p.to) != 0)
        tl_mem_out();
    return tl_bytes(text, len);
}
