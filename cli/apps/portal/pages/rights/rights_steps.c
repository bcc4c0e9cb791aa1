/* Leads a debtor through a request: the form, the review, and the confirmation. */
#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "debtor/links.h"
#include "pages/portal_areas.h"
#include "web/words.h"

#define WORDING_BYTES 2048u
#define PATH_BYTES    96u
#define DEBTS_PATH    "/debts/"

struct step {
    struct tl_page *page;
    const struct tl_rights_form *form;
    char path[PATH_BYTES];
    bool down; /* the node does not answer, so the debts and `now` are not known */
    struct tl_request_standing now;
    struct tl_json *typed;
    struct tl_json *facts;
    struct tl_rights_reading reading;
    char wording[WORDING_BYTES];
    struct tl_bytes file[TL_REQUEST_FILES];
};

/* ---- which debt ---- */

static bool is_visitors(struct tl_page *page, const char *hex, struct tl_id *id)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);

    if (hex == NULL || !tl_unhex(id->b, TL_ID_BYTES, hex))
        return false;
    return tl_id_is_among(id, who->debt, who->debts);
}

/* The named debt.  Without a name: the first open one, or else the first that has not moved. */
static const struct tl_json *debt_for(struct tl_page *page, const char *named)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const struct tl_json *found = NULL;

    TL_EACH_ITEM (debt, debts) {
        const char *state = tl_json_get_chars(debt, "state");

        if (strcmp(state, "moved") == 0 ||
            (named != NULL && strcmp(named, tl_json_get_chars(debt, "case")) != 0))
            continue;
        if (strcmp(state, "open") == 0)
            return debt;
        found = found != NULL ? found : debt;
    }
    return found;
}

/* False: it has answered. */
static bool find_standing(struct tl_page *page, const char *named, struct tl_id *id,
                          struct tl_request_standing *now)
{
    const struct tl_json *debt = debt_for(page, named);
    struct tl_why why = {0};
    enum tl_status status;

    if (!is_visitors(page, tl_json_get_chars(debt, "case"), id)) {
        tl_page_show(page, "rights/moved", TL_IN(page, "Please call or write", "Llame o escriba"));
        return false;
    }
    status = tl_request_standing(page->ws, tl_portal_visitor(page), id, now, &why);
    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    tl_json_set(page->data, "debt", tl_portal_debt_words(page, debt));
    tl_rights_view_standing(page, now);
    return true;
}

/* A request for the ledger can still be stored while the node is down. */
static bool find_debt(struct step *s, bool sends)
{
    struct tl_page *page = s->page;
    struct tl_id *id = &s->reading.request.case_id;
    const char *named =
        s->form->about_debt ? tl_page_value(page, "debt") : tl_json_get_chars(s->typed, "account");
    struct tl_why why = {0};
    enum tl_status status =
        tl_portal_debts(page) != NULL ? TL_OK : tl_portal_read_debts(page, &why);

    *id = tl_portal_visitor(page)->case_id;
    if (named != NULL && !is_visitors(page, named, id))
        status = TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        return find_standing(page, named, id, &s->now);
    s->down = sends && tl_status_fault(status) == TL_FAULT_ENV;
    s->now = (struct tl_request_standing){.currency = (uint16_t)tl_page_number(page, "currency", 0),
                                          .owed_minor = INT64_MAX};
    return s->down || tl_page_fail(page, status, &why);
}

/* ---- the request ---- */

static void set_wording(struct step *s, bool withdraws)
{
    struct tl_json *wording = withdraws ? NULL : tl_rights_wording(s->page, s->form->kind);

    for (size_t i = 0; i < tl_json_count(wording); i++) {
        const size_t len = strlen(s->wording);

        TL_FORMAT_INTO(s->wording + len, sizeof s->wording - len, "%s%s", i > 0 ? "\n" : "",
                       tl_json_chars(tl_json_at(wording, i)));
    }
    s->reading.request.wording = wording != NULL ? s->wording : NULL;
    tl_json_set(s->facts, "wording", wording);
    tl_json_set_bool(s->page->data, "withdraws", withdraws);
}

/* Returns the fault, as tl_rights_error knows it, or NULL. */
static const char *read_request(struct step *s)
{
    struct tl_debtor_request *q = &s->reading.request;
    const char *fault = tl_rights_read(s->form, s->typed, &s->now, &s->reading);
    struct tl_why why = {0};

    q->debtor = tl_portal_visitor(s->page)->debtor;
    q->message = tl_portal_visitor(s->page)->message;
    q->ref = tl_page_ref(s->page);
    set_wording(s, q->withdraw);
    if (fault != NULL)
        return fault;
    if (q->amount_minor != 0)
        tl_json_set(s->facts, "part", tl_say_money(q->amount_minor, s->now.currency));
    /* Evidence may be files alone, and those come with the last step. */
    if (tl_request_check(q, &why) == TL_OK || q->kind == TL_REQUEST_EVIDENCE)
        return NULL;
    return q->kind == TL_REQUEST_DEATH ? "died" : why.field;
}

static const char *read_files(struct step *s)
{
    struct tl_debtor_request *q = &s->reading.request;
    struct tl_why why = {0};
    enum tl_status status;

    for (unsigned i = 1; i <= TL_REQUEST_FILES && s->form->takes_files; i++) {
        struct tl_upload upload;
        char name[8];

        TL_FORMAT(name, "file%u", i);
        if (tl_page_upload(s->page, name, &upload))
            s->file[q->file_count++] = upload.bytes;
    }
    q->files = s->file;
    if (!s->down && q->file_count > s->now.files_left)
        return "file_count";
    status = tl_request_check(q, &why);
    if (status == TL_OK)
        return NULL;
    if (strcmp(why.field, "files") != 0)
        return "evidence";
    return status == TL_ERR_LIMIT ? "file_size" : "file_type";
}

/* ---- pages ---- */

/* Shows where we write and call now.  Somebody to whom one invoice was billed does not get the
 * customer's own details.  The forms work without them, so a failure leaves them out. */
static void show_on_file(struct tl_page *page)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    struct tl_work_person person;

    if (tl_debtor_person(page->ws, &who->case_id, who->debtor, &person, &(struct tl_why){0}) ==
        TL_OK) {
        const bool customer = tl_hash_eq(&person.billed, &(struct tl_hash){{0}});
        struct tl_json *words = tl_json_object();

        if (person.street[0] != '\0' && (customer || person.billed_postal))
            tl_json_set(words, "postal",
                        tl_say("%s%s%s, %s %s %s", person.street,
                               person.street2[0] != '\0' ? ", " : "", person.street2, person.city,
                               person.state, person.postcode));
        tl_json_set_filled(words, "email", customer || person.billed_email ? person.email : NULL);
        tl_json_set_filled(words, "phone", customer ? person.phone : NULL);
        tl_json_set(page->data, "on_file", words);
    }
    tl_wipe(&person, sizeof person);
}

static void show(struct step *s, const char *template)
{
    struct tl_page *page = s->page;
    const char *hub = strncmp(s->path, "/contact/", 9) == 0 ? "contact"
                      : strncmp(s->path, "/tell/", 6) == 0  ? "tell"
                                                            : "account";

    tl_rights_view_typed(page, s->form, s->typed);
    tl_rights_view_facts(page, s->facts);
    tl_json_set_str(page->data, "action", s->path);
    tl_json_set_str(page->data, "back", hub);
    tl_page_show(page, template, TL_IN(page, s->form->heading[0], s->form->heading[1]));
}

static void show_form(struct step *s)
{
    const enum tl_request_kind kind = s->form->kind;

    tl_json_free(s->facts);
    s->facts = tl_rights_forecast(s->form, &s->now);
    s->wording[0] = '\0';
    set_wording(s, (kind == TL_REQUEST_TEXTS && s->now.texts) ||
                       (kind == TL_REQUEST_ESIGN && s->now.esign));
    tl_rights_view_choices(s->page, s->typed);
    if (strncmp(s->path, "/contact/", 9) == 0)
        show_on_file(s->page);
    show(s, "rights/form");
}

static void show_review(struct step *s)
{
    const uint32_t left = s->now.files_left;

    tl_rights_view_review(s->page, s->typed,
                          !s->form->takes_files     ? 0
                          : left < TL_REQUEST_FILES ? left
                                                    : TL_REQUEST_FILES);
    tl_json_set_bool(s->page->data, "files_full", s->form->takes_files && left == 0);
    tl_json_set_int(s->page->data, "currency", s->now.currency);
    show(s, "rights/review");
}

static void show_deed(struct tl_page *page, const struct tl_json *deed)
{
    const struct tl_rights_form *form = tl_rights_form_named(tl_json_get_chars(deed, "kind"));
    const struct tl_json *facts = tl_json_get(deed, "facts");
    const char *title = tl_json_get_chars(tl_json_get(page->data, "receipt"), "title");

    if (facts != NULL) {
        tl_rights_view_typed(page, form, tl_json_get(facts, "typed"));
        tl_rights_view_facts(page, facts);
    }
    tl_page_show(page, facts != NULL ? "rights/done" : "receipts/plain", title);
}

static void confirm(struct step *s, const struct tl_request_outcome *outcome)
{
    const struct tl_debtor_request *q = &s->reading.request;
    struct tl_json *records = tl_json_array();

    for (size_t i = 0; i < outcome->leaves; i++)
        tl_json_add(records, TL_OBJECT(TL_INT("leaf", (int64_t)outcome->leaf[i])));
    tl_rights_set_outcome(s->facts, outcome, q);
    tl_json_set(s->facts, "typed", tl_json_keep(s->typed));
    tl_portal_done(s->page, (struct tl_deed){.kind = s->form->word,
                                             .ref = q->ref,
                                             .case_id = q->case_id,
                                             .result = records,
                                             .facts = s->facts});
    /* The page of the deed needs the node. */
    if (outcome->result == TL_REQUEST_WAITS)
        show(s, "rights/done");
    tl_json_free(records);
}

static void send_request(struct step *s)
{
    struct tl_request_outcome outcome;
    struct tl_why why = {0};
    enum tl_status status = tl_request_make(s->page->ws, &s->reading.request, &outcome, &why);

    if (status == TL_OK)
        status = tl_debtor_session_gave(s->page->ws, tl_page_session(s->page), s->form->word, &why);
    if (status == TL_OK) {
        confirm(s, &outcome);
    } else if (status == TL_ERR_FULL && why.field != NULL && !s->down) {
        tl_rights_error(s->page, "many");
        show_review(s);
    } else {
        (void)tl_page_fail(s->page, status, &why);
    }
}

static void take_post(struct step *s, bool sends)
{
    const char *fault = read_request(s);
    const char *file_fault = fault == NULL && sends ? read_files(s) : NULL;

    if (s->down && (fault != NULL || file_fault != NULL)) {
        (void)tl_page_fail(s->page, TL_ERR_UNREACHABLE, &(struct tl_why){0});
    } else if (fault != NULL) {
        tl_rights_error(s->page, fault);
        show_form(s);
    } else if (file_fault != NULL) {
        tl_rights_error(s->page, file_fault);
        show_review(s);
    } else if (sends) {
        send_request(s);
    } else {
        show_review(s);
    }
}

static const struct tl_rights_form *form_at(const char *path)
{
    const bool about_debt = strncmp(path, DEBTS_PATH, strlen(DEBTS_PATH)) == 0;
    const char *end = about_debt ? strchr(path + strlen(DEBTS_PATH), '/') : NULL;

    return tl_rights_form_at(end != NULL ? end + 1 : path, about_debt);
}

static void take_step(struct step *s, bool posted)
{
    const char *step = posted ? tl_page_exact(s->page, "step") : "change";
    const bool sends = strcmp(step, "send") == 0;

    s->typed = posted ? tl_rights_typed(s->page, s->form) : tl_json_object();
    if (!find_debt(s, sends))
        return;
    if (!posted && s->form->kind == TL_REQUEST_HOURS) {
        tl_json_free(s->typed);
        s->typed = tl_rights_present_hours(&s->now);
    }
    s->facts = tl_rights_forecast(s->form, &s->now);
    if (strcmp(step, "change") == 0)
        show_form(s);
    else
        take_post(s, sends);
}

static void handle(struct tl_page *page)
{
    struct step *s = tl_mem_new(1, sizeof *s);

    s->page = page;
    (void)TL_FITS(s->path, "%.*s", (int)strcspn(page->ask->target, "?"), page->ask->target);
    s->form = form_at(s->path);
    if (s->form != NULL)
        take_step(s, strcmp(page->ask->method, "POST") == 0);
    else
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    tl_json_free(s->typed);
    tl_json_free(s->facts);
    tl_mem_free_wiped(s, sizeof *s);
}

static void show_tell(struct tl_page *page)
{
    tl_page_show(page, "rights/tell",
                 TL_IN(page, "Tell us about your situation", "Cuéntenos su situación"));
}

static void show_contact(struct tl_page *page)
{
    struct tl_request_standing now;
    struct tl_id id;

    if (!find_standing(page, NULL, &id, &now))
        return;
    show_on_file(page);
    tl_page_show(page, "rights/contact",
                 TL_IN(page, "Change or stop contact", "Cambiar o detener el contacto"));
}

bool tl_rights_catch_up(struct tl_workspace *ws)
{
    /* The sender reports a failure, because it then holds all messages. */
    const enum tl_status status = tl_requests_catch_up(ws, &(struct tl_why){0});

    (void)status;
    return false;
}

/* clang-format off */
#define FORM(PATH, FLAGS) {"GET", PATH, handle, 0, 0}, {"POST", PATH, handle, 0, TL_PAGE_NO_BOOK | (FLAGS)}
const struct tl_page_route tl_rights_routes[] = {
    FORM("/debts/{debt}/dispute", TL_PAGE_UPLOAD),
    FORM("/debts/{debt}/dispute/evidence", TL_PAGE_UPLOAD),
    FORM("/debts/{debt}/creditor", 0),
    FORM("/pause", 0),
    {"GET", "/tell", show_tell, 0, 0},
    FORM("/tell/{what}", TL_PAGE_UPLOAD),
    {"GET", "/contact", show_contact, 0, 0},
    FORM("/contact/{what}", 0),
    FORM("/complain", TL_PAGE_UPLOAD),
    FORM("/person", 0),
    FORM("/my-data", 0),
    {.method = NULL}};

const struct tl_deed_kind tl_rights_deeds[] = {
    {"dispute", {"We have your dispute", "Recibimos su disputa"}, show_deed},
    {"evidence", {"We added this to your dispute", "Lo agregamos a su disputa"}, show_deed},
    {"creditor", {"You asked for the original creditor", "Pidió el acreedor original"}, show_deed},
    {"pause", {"You asked for a pause", "Pidió una pausa"}, show_deed},
    {"lawyer", {"You told us about your lawyer", "Nos avisó que tiene abogado"}, show_deed},
    {"bankruptcy", {"You reported a bankruptcy", "Nos avisó de una bancarrota"}, show_deed},
    {"death", {"You reported a death", "Nos avisó de un fallecimiento"}, show_deed},
    {"theft", {"You reported identity theft", "Nos avisó de un robo de identidad"}, show_deed},
    {"military", {"You reported military service", "Nos avisó de su servicio militar"}, show_deed},
    {"cease", {"You stopped all contact", "Detuvo todo contacto"}, show_deed},
    {"hours", {"You chose hours and days", "Eligió horario y días"}, show_deed},
    {"channels", {"You chose how we reach you", "Eligió cómo le contactamos"}, show_deed},
    {"language", {"You chose a language", "Eligió un idioma"}, show_deed},
    {"address", {"We have your new address", "Recibimos su nueva dirección"}, show_deed},
    {"email", {"We have your new email address", "Recibimos su nuevo correo"}, show_deed},
    {"phone", {"We have your new phone number", "Recibimos su nuevo número"}, show_deed},
    {"texts", {"Your choice about texts", "Su decisión sobre los mensajes de texto"}, show_deed},
    {"esign", {"Your choice about electronic notices", "Su decisión sobre los avisos electrónicos"}, show_deed},
    {"complaint", {"We have your complaint", "Recibimos su queja"}, show_deed},
    {"privacy", {"We have your request about your data", "Recibimos su solicitud sobre sus datos"}, show_deed},
    {"person", {"You asked for a person", "Pidió hablar con una persona"}, show_deed},
    {.kind = NULL}};
/* clang-format on */
