/* Every setting, as one row.  The row gives the files their key, default and range (values.h), a
 * page its field, and docs/reference/settings.md its line (tests/tools/make_settings.py).
 *
 * A row of a form must never let its value name a file, a folder or a program. */
#include "backups.h"
#include "forms.h"
#include "report_files.h"

#define CHOICES(...) .choices = ((const char *const[]){__VA_ARGS__, NULL})
#define RANGE(a, b)  .least = (a), .most = (b)
#define LANGUAGES    CHOICES("en", "English", "es", "Spanish"), .preset = "en"
#define TLS                                                                                        \
    CHOICES("auto", "Automatic", "required", "Always", "none", "Never"), .preset = "auto",         \
                                                                         .rare = true
#define HOUR "From 0 to 23, in your time zone."

/* clang-format off */

/* ---- sending ---- */

static const struct tl_setting_field sender[] = {
    {"sender.name", TL_ENTER_TEXT, "Business name", .required = true,
     .otherwise = "from `tally letterhead`", .meaning = "your name"},
    {"sender.address", TL_ENTER_LINES, "Postal address",
     .note = "Where customers send payments and disputes.", .otherwise = "from `tally letterhead`",
     .meaning = "your postal address; it may have several lines"},
    {"sender.phone", TL_ENTER_TEXT, "Phone", .note = "A number at which a person answers.",
     .meaning = "the number to call"},
    {"sender.pay", TL_ENTER_LINES, "How to pay",
     .note = "For example: Pay by check to the address below, or by ACH.",
     .meaning = "how to pay; it may have several lines"},
    {"sender.pay_url", TL_ENTER_TEXT, "Link for paying", .rare = true,
     .note = "It begins with https://. Write {reference} where the payment reference goes.",
     .meaning = "an `https://` link for paying, which may contain `{reference}`"},
    {"sender.email", TL_ENTER_TEXT, "Email address for questions", .rare = true,
     .meaning = "the address to write to"},
    {"sender.hours", TL_ENTER_TEXT, "When you answer the phone", .rare = true,
     .meaning = "when you answer"},
    {"sender.contact", TL_ENTER_TEXT, "Whom to ask for", .rare = true,
     .meaning = "whom to ask for"},
    {"sender.language", TL_ENTER_CHOICE, "Language", LANGUAGES, .rare = true,
     .note = "For customers whose language you have not entered.",
     .meaning = "`en` or `es`, if the debtor's language is unknown"},
    {.key = NULL}};

static const struct tl_setting_field times[] = {
    {"days", TL_ENTER_CHOICES, "Days", .preset = "mon, tue, wed, thu, fri", .list = true,
     CHOICES("mon", "Monday", "tue", "Tuesday", "wed", "Wednesday", "thu", "Thursday",
             "fri", "Friday", "sat", "Saturday", "sun", "Sunday", "holidays", "Also on holidays"),
     .meaning = "on which days; add `holidays` to send on those too"},
    {"hours", TL_ENTER_TEXT, "Hours", .preset = "09:00-19:00",
     .note = "In the customer’s time zone, between 08:00 and 21:00.",
     .meaning = "when messages go out: an hour or more, within 08:00-21:00"},
    {"reminder_hour", TL_ENTER_NUMBER, "Hour of reminders", RANGE(8, 20),
     .note = "Such as 17 for 5 pm. If it is empty, they go out when the hours begin.",
     .meaning = "the hour, from 8 to 20, for which reminders other than letters wait, within `hours`"},
    {"time_zone", TL_ENTER_TEXT, "Your time zone",
     .note = "Such as America/Chicago. If it is empty, it is taken from this machine or your postal address.",
     .otherwise = "the machine's; that of `sender.address` if the machine's is UTC or foreign", .meaning = "yours, like `America/Chicago`"},
    {.key = NULL}};

static const struct tl_setting_field statements[] = {
    {"statements.day", TL_ENTER_NUMBER, "Day of the month", RANGE(1, 28), .otherwise = "none",
     .note = "From 1 to 28. If it is empty, no statements go out by themselves.",
     .meaning = "the day of the month, from 1 to 28, on which business customers get a statement"},
    {.key = NULL}};

static const struct tl_setting_field ages[] = {
    {"max_age.list", TL_ENTER_NUMBER, "Days after the last list of invoices", .preset = "10",
     RANGE(0, 366), .meaning = "for invoice lists"},
    {"max_age.bank", TL_ENTER_NUMBER, "Days after the last bank file", .preset = "5", RANGE(0, 366),
     .note = "Counted from its last transaction: enter 10 if you upload one a week. If you "
             "upload none, leave this as it is.", .meaning = "for bank files"},
    {"max_age.import", TL_ENTER_NUMBER, "Days after the last import", .preset = "0", RANGE(0, 366),
     .rare = true, .meaning = "for imports"},
    {.key = NULL}};

static const struct tl_setting_field limits[] = {
    {"weekly_cap", TL_ENTER_NUMBER, "Messages to one customer in a week", .preset = "3",
     RANGE(1, 7), .meaning = "messages to one person in 7 days; 1 to 7"},
    {"daily_cap", TL_ENTER_NUMBER, "Messages in a day", .preset = "1000", RANGE(1, 10000000),
     .meaning = "messages in a day"},
    {"follow_response", TL_ENTER_FLAG, "Follow each customer’s response", .preset = "false",
     .note = "Use the channel and hour that last got one, and thank those who paid or wrote.",
     .meaning = "whether [a person's response](predictions.md#follow-the-response) decides "
                "a reminder's channel, hour and wording"},
    {"reminders", TL_ENTER_CHOICE, "How reminders go out", .list = true,
     .note = "Each takes the first way that reaches the customer.",
     CHOICES("", "Every way that is set up", "email", "Email only", "email, letter",
             "Email, or else a letter", "email, text", "Email, or else a text", "text, email",
             "A text, or else email", "text, email, letter", "A text, email, or else a letter",
             "email, push, text, letter", "Email, a push notification, a text, or else a letter",
             "text", "Texts only", "letter", "Letters only"),
     .otherwise = "`[push, email, text, letter]`",
     .meaning = "the channels to try, in order; the default leaves out those that are not set up"},
    {"surge", TL_ENTER_NUMBER, "Hold an unusually busy day", .preset = "3", RANGE(0, 100),
     .rare = true,
     .note = "When over 100 messages are due, and this many times more than on any recent day. "
             "0 never holds.",
     .meaning = "holds messages when over 100 are due, and over this multiple of the busiest of the "
                "last 35 days; 0 never holds"},
    {.key = NULL}};

static const struct tl_setting_field email[] = {
    {"email.from_name", TL_ENTER_TEXT, "Sender’s name",
     .note = "Shown in the customer’s inbox. If it is empty, your business name is.",
     .otherwise = "`sender.name`", .meaning = "the name shown with `email.from`"},
    {"email.reply_to", TL_ENTER_TEXT, "Address for replies",
     .note = "Only if it is not the sending address. It must reach your incoming server.",
     .otherwise = "`email.from`", .meaning = "where replies go"},
    {"email.attach", TL_ENTER_CHOICE, "Attachment", .preset = "statement",
     CHOICES("statement", "A statement", "nothing", "Nothing"),
     .meaning = "`statement`, `invoices` or `nothing`"},
    {"email.per_day", TL_ENTER_NUMBER, "Your provider’s limit for 24 hours", RANGE(0, 100000000),
     .rare = true, .note = "Those of Microsoft and Google are known. 0 is no limit.",
     .otherwise = "the provider's, or 0",
     .meaning = "the most emails in any 24 hours; 0 is no limit"},
    {"email.per_minute", TL_ENTER_NUMBER, "Your provider’s limit for a minute", RANGE(0, 1000000),
     .rare = true, .otherwise = "the provider's, or 0",
     .meaning = "the most emails in a minute; 0 is no limit"},
    {"email.connections", TL_ENTER_NUMBER, "Connections to the mail server", RANGE(1, 32),
     .rare = true, .note = "The most at once. More are faster on a busy morning.",
     .otherwise = "8; Google 4, Microsoft 1",
     .meaning = "the most SMTP connections at once, up to 32; a crash can leave that many emails "
                "unclear"},
    {"email.return_path", TL_ENTER_TEXT, "Address for bounces", .rare = true,
     .otherwise = "`email.from`", .meaning = "where bounces go"},
    {"email.unsubscribe_url", TL_ENTER_TEXT, "Your own link for unsubscribing", .rare = true,
     .note = "It begins with https:// and has {id}. Your website must record each opt-out.",
     .otherwise = "the portal's",
     .meaning = "an `https://` link with `{id}`; your server must record the opt-out"},
    {"email.dkim_selector", TL_ENTER_TEXT, "DKIM selector", .rare = true,
     .note = "For the test email’s check of your domain.", .otherwise = "the usual ones",
     .meaning = "the selector of your DKIM key, for `tally send check`"},
    {"email.tls", TL_ENTER_CHOICE, "Encryption to the outgoing server", TLS,
     .meaning = "`auto`, `required` or `none`; `auto` exempts only a loopback server without a login"
                " or `email.ca_file`"},
    {"email.mailbox_tls", TL_ENTER_CHOICE, "Encryption to the incoming server", TLS,
     .meaning = "like `email.tls`, for IMAP"},
    {"email.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for a server", .preset = "120",
     RANGE(1, 1800), .rare = true, .meaning = "how long to wait for each answer of a server"},
    {.key = NULL}};

static const struct tl_setting_field letters[] = {
    {"letters", TL_ENTER_SWITCH, "Write letters",
     .note = "Demands, notices, and reminders to customers without email."},
    {"letters.folder", TL_ENTER_FIXED, .offer = "letters", .otherwise = "required",
     .meaning = "where batches go"},
    {"letters.paper", TL_ENTER_CHOICE, "Paper", .preset = "letter",
     CHOICES("letter", "US Letter", "a4", "A4"), .meaning = "`letter` or `a4`"},
    {"letters.duplex", TL_ENTER_FLAG, "We print on both sides", .preset = "false",
     .meaning = "whether you print on both sides"},
    {"letters.format", TL_ENTER_CHOICE, "Format", .preset = "pdf", .rare = true,
     .note = "Your operator passes CSV files on to the vendor.",
     CHOICES("pdf", "PDF, to print", "csv", "CSV, for a vendor"),
     .meaning = "`pdf`, or `csv` for a letter vendor"},
    {"letters.mailed", TL_ENTER_CHOICE, "Letters count as mailed", .rare = true,
     CHOICES("", "As usual for the format", "confirm", "When we confirm it", "at-once", "At once"),
     .otherwise = "`confirm`; for CSV, `at-once`",
     .meaning = "whether letters count as mailed when you `confirm` the batch, or `at-once`"},
    {.key = NULL}};

static const struct tl_setting_field provider[] = {
    {"provider", TL_ENTER_SWITCH, "Use Twilio, or the provider that your operator has set up",
     .note = "Only customers who have agreed get texts or calls."},
    {"provider.description", TL_ENTER_FIXED, .offer = "twilio.yaml", .otherwise = "required",
     .meaning = "a [description](providers.md), or its file"},
    {"provider.account", TL_ENTER_TEXT, "Account", .note = "Twilio calls it the Account SID.",
     .meaning = "your account"},
    {"provider.secret_file", TL_ENTER_SECRET, "Token", .required = true, .file = "provider.secret",
     .bound = " base_url account user ", .otherwise = "required",
     .meaning = "the file with the token or password"},
    {"provider.from", TL_ENTER_TEXT, "Your number", .required = true,
     .note = "Such as +12025550100. Use it for nothing else.", .otherwise = "required",
     .meaning = "your number, like `+12025550100`, or a short code"},
    {"provider.use", TL_ENTER_CHOICE, "Use it for", .offer = "texts",
     .note = "Your operator prepares recorded calls.",
     CHOICES("texts", "Texts", "calls", "Recorded calls", "", "Both"), .otherwise = "`all`",
     .meaning = "`all`, `texts` or `calls`"},
    {"provider.base_url", TL_ENTER_TEXT, "Address of the provider’s API", .required = true,
     .offer = "https://api.twilio.com", .rare = true, .otherwise = "required",
     .meaning = "the API's `https://` address"},
    {"provider.user", TL_ENTER_TEXT, "User name, if it is not the account", .rare = true,
     .otherwise = "`provider.account`", .meaning = "the name for a basic login"},
    {"provider.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for an answer", .preset = "30",
     RANGE(1, 600), .rare = true, .meaning = "how long to wait for each answer"},
    {.key = NULL}};

static const struct tl_setting_field push[] = {
    {"push", TL_ENTER_SWITCH, "Use Expo, or the provider that your operator has set up",
     .note = "Only devices whose consent your app has recorded get them."},
    {"push.description", TL_ENTER_FIXED, .offer = "expo.yaml", .otherwise = "required",
     .meaning = "a [description](providers.md), or its file"},
    {"push.secret_file", TL_ENTER_SECRET, "Access token", .required = true, .file = "push.secret",
     .bound = " base_url account ", .otherwise = "required",
     .meaning = "the file with the token or password"},
    {"push.base_url", TL_ENTER_TEXT, "Address of the provider’s API", .required = true,
     .offer = "https://exp.host", .rare = true, .otherwise = "required",
     .meaning = "the API's `https://` address"},
    {"push.account", TL_ENTER_TEXT, "Account, if the provider needs one", .rare = true,
     .meaning = "your account, also for a basic login"},
    {"push.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for an answer", .preset = "30",
     RANGE(1, 600), .rare = true, .meaning = "how long to wait for each answer"},
    {.key = NULL}};

/* ---- the routine ---- */

static const struct tl_setting_field alerts[] = {
    {"run.staff", TL_ENTER_ADDRESSES, "Who gets them", .list = true,
     .note = "Up to 16 email addresses. If it is empty, the first admin who signs in with one "
             "gets them.", .otherwise = "the first admin",
     .meaning = "who gets alerts and the daily summary: an email address, or a list of up to 16"},
    {"run.summary", TL_ENTER_CHOICE, "How often", .preset = "daily",
     CHOICES("needed", "On Mondays, and when something new needs a person", "daily", "Every day"),
     .meaning = "`daily`, or `needed`: on Mondays, and when a task is new or urgent; `tally init` writes `needed`"},
    {"run.summary_hour", TL_ENTER_NUMBER, "Hour of the summary", .preset = "9", RANGE(0, 23),
     .note = HOUR, .meaning = "when the summary goes out"},
    {.key = NULL}};

static const struct tl_setting_field routine[] = {
    {"run.close_days", TL_ENTER_FLAG, "Close each business day", .preset = "true",
     .note = "A closed day cannot be reopened, and no messages go out while an earlier one is open.",
     .meaning = "set `false` while loading history, or if another member closes days"},
    {"run.match", TL_ENTER_CHOICE, "Find debts of the same person", .preset = "auto",
     CHOICES("auto", "When it is needed", "always", "Every day", "never", "Never"),
     .meaning = "daily [`person match`](../guides/identity.md): `always`, `never`, or `auto` for "
                "agencies, buyers, and members with `run.imports` or `run.person_key`"},
    {"run.every_seconds", TL_ENTER_NUMBER, "Seconds between checks", .preset = "300",
     RANGE(1, 3600), .meaning = "the pause between rounds"},
    {"run.settle_seconds", TL_ENTER_NUMBER, "Seconds before a dropped file is read", .preset = "30",
     RANGE(0, 600), .meaning = "how long a dropped file must stay unchanged"},
    {"run.keep_days", TL_ENTER_NUMBER, "Days to keep dropped files", .preset = "90",
     RANGE(0, 36500), .note = "0 keeps them forever.",
     .meaning = "how long files stay in `in/done/`; 0 is forever"},
    {"run.limit_minutes", TL_ENTER_NUMBER, "Minutes that one job may take", .preset = "240",
     RANGE(1, 1440), .meaning = "one job's time limit"},
    {.key = NULL}};

static const struct tl_setting_field backup[] = {
    {"run.backup.keep", TL_ENTER_NUMBER, "Backups to keep", .preset = "7", RANGE(1, 1000),
     .meaning = "how many to keep"},
    {"run.backup.hour", TL_ENTER_NUMBER, "Hour of the backup", .preset = "2", RANGE(0, 23),
     .note = HOUR, .meaning = "when to make one"},
    {.key = NULL}};

static const struct tl_setting_field ship[] = {
    {"run.backup.ship", TL_ENTER_SWITCH, "Send backups to this server",
     .note = "Each night’s backup goes there, and what has changed every five minutes."},
    {"run.backup.ship.sftp.url", TL_ENTER_TEXT, "Address", .required = true,
     .note = "Such as sftp://backups.example.com/acme. The folder must exist.",
     .otherwise = "required", .meaning = "in place of `folder`: `sftp://HOST/FOLDER`"},
    {"run.backup.ship.sftp.host_key", TL_ENTER_TEXT, "Host key", .required = true,
     .note = "Ask the server’s owner for its fingerprint, which begins with SHA256:.",
     .otherwise = "required", .meaning = "the fingerprint of the server's key: `SHA256:...`"},
    {"run.backup.ship.sftp.user", TL_ENTER_TEXT, "User name", .required = true,
     .otherwise = "required", .meaning = "the login"},
    {"run.backup.ship.sftp.password_file", TL_ENTER_SECRET, "Password", .required = true,
     .file = TL_SHIP_PASSWORD_FILE, .bound = " url host_key user ", .otherwise = "required",
     .meaning = "the file with its password"},
    {.key = NULL}};

/* ---- the portal ---- */

static const struct tl_setting_field portal[] = {
    {"portal", TL_ENTER_SWITCH, "Link to the portal in every message", .follows = "portal.yaml:url",
     .note = "Test the portal first.",
     .meaning = "the [portal's](../guides/portal.md) address without a path, for links"},
    {"portal.yaml:url", TL_ENTER_TEXT, "Address of the portal", .required = true,
     .note = "Your operator has it, such as https://pay.example.com. Links in earlier messages "
             "keep the old address.", .meaning = "the public address, without a path"},
    {"portal.yaml:hours", TL_ENTER_TEXT, "When you answer the phone",
     .note = "Such as: Monday to Friday, 9 am to 5 pm.", .meaning = "when you answer, in English"},
    {"portal.yaml:hours_es", TL_ENTER_TEXT, "The same in Spanish", .rare = true,
     .otherwise = "`hours`", .meaning = "the same in Spanish"},
    {"portal.yaml:name", TL_ENTER_TEXT, "Business name, if not as in messages", .rare = true,
     .otherwise = "as in messages", .meaning = "your name"},
    {"portal.yaml:address", TL_ENTER_LINES, "Postal address, if not as in messages", .rare = true,
     .otherwise = "as in messages", .meaning = "your postal address"},
    {"portal.yaml:phone", TL_ENTER_TEXT, "Phone, if not as in messages", .rare = true,
     .otherwise = "as in messages", .meaning = "the number to call"},
    {"portal.yaml:language", TL_ENTER_CHOICE, "Language", LANGUAGES, .rare = true,
     .note = "For visitors whose language is not known.",
     .meaning = "`en` or `es`, if the debtor's language is unknown"},
    {.key = NULL}};

static const struct tl_setting_field assistant[] = {
    {"assistant.enabled", TL_ENTER_FLAG, "Answer simple replies automatically", .preset = "true",
     .note = "Such as a question about the balance. The rest waits for your staff.",
     .meaning = "whether it answers"},
    {"assistant.crisis_line_at_once", TL_ENTER_FLAG, "Send the crisis line at any hour",
     .preset = "true", .note = "To a customer who writes of self-harm, even after an opt-out.",
     .meaning = "whether the crisis line goes out at any hour, even to a stopped address"},
    {.key = NULL}};

static const struct tl_setting_field calls[] = {
    {"portal.yaml:calls", TL_ENTER_SWITCH, "Answer calls to your Twilio number",
     .note = "At Twilio, set the number’s webhook for calls to your portal’s address followed by "
             "/calls."},
    {"portal.yaml:calls.secret_file", TL_ENTER_SECRET, "Auth token", .required = true,
     .file = "calls.secret", .otherwise = "required",
     .meaning = "the file with Twilio's auth token"},
    {"portal.yaml:calls.staff_phone", TL_ENTER_TEXT, "Number for callers who want a person",
     .note = "If it is empty, or nobody answers, the request joins your replies.",
     .meaning = "the number that key 0 dials; without it, callers are called back"},
    {"portal.yaml:calls.link_by_text", TL_ENTER_FLAG, "Offer a link by text", .preset = "true",
     .note = "Turn this off if you send no texts.",
     .meaning = "whether callers can ask for a text; turn it off if you send none"},
    {"portal.yaml:calls.speech", TL_ENTER_FLAG, "Let callers speak", .preset = "false",
     .note = "Twilio transcribes it, and charges for that. Ask counsel about consent to this.",
     .meaning = "whether callers can speak as well as press keys"},
    {.key = NULL}};

static const struct tl_setting_field cards[] = {
    {"portal.yaml:cards", TL_ENTER_SWITCH, "Take card payments through Stripe",
     .note = "Turning this off ends automatic charges, and payments under way are not recorded."},
    {"portal.yaml:cards.processor", TL_ENTER_FIXED, .offer = "stripe", .otherwise = "required",
     .meaning = "`stripe`"},
    {"portal.yaml:cards.key_file", TL_ENTER_SECRET, "Restricted key", .required = true,
     .file = "cards.key", .bound = " url ", .note = "It begins with rk_live_.",
     .otherwise = "required", .meaning = "the file with the API key"},
    {"portal.yaml:cards.secret_file", TL_ENTER_SECRET, "Signing secret", .required = true,
     .file = "cards.secret",
     .note = "Of a webhook for your portal’s address followed by /events/stripe.",
     .otherwise = "required", .meaning = "the file with the signing secret"},
    {"portal.yaml:cards.old_secret_file", TL_ENTER_SECRET, "Previous signing secret",
     .file = "cards.old-secret", .rare = true, .note = "While you replace it.",
     .meaning = "the file with the previous secret, until it expires"},
    {"portal.yaml:cards.page_url", TL_ENTER_TEXT, "Your own checkout domain", .rare = true,
     .note = "Such as https://checkout.example.com.", .otherwise = "`https://checkout.stripe.com`",
     .meaning = "your own checkout domain"},
    {"portal.yaml:cards.url", TL_ENTER_TEXT, "Address of Stripe’s API", .required = true,
     .offer = "https://api.stripe.com", .rare = true, .otherwise = "required",
     .meaning = "the address of its API, without a path"},
    {"portal.yaml:cards.trial_ledger", TL_ENTER_FLAG, "This installation is only a trial", .preset = "false", .rare = true,
     .note = "It allows a test key, whose made-up payments stay in your history for good.",
     .meaning = "whether a test key may record made-up payments"},
    {.key = NULL}};

static const struct tl_setting_field menu[] = {
    {"menu:policy", TL_ENTER_HIDDEN, .label = "Schedule"},
    {"menu:installments", TL_ENTER_TEXT, "Numbers of installments",
     .note = "Such as 2, 3, 6. Leave it empty to offer no plans."},
    {"menu:every", TL_ENTER_CHOICES, "Customers can pay", .preset = "month",
     CHOICES("week", "Every week", "fortnight", "Every two weeks", "month", "Every month")},
    {"menu:smallest", TL_ENTER_TEXT, "Smallest installment", .preset = "1.00"},
    {"menu:settle_percent", TL_ENTER_NUMBER, "Settle for this percentage", RANGE(1, 99),
     .note = "A customer who pays it at once is forgiven the rest. Leave it empty to offer no "
             "settlement."},
    {"menu:settle_after_days", TL_ENTER_NUMBER, "Days overdue before that is offered",
     .preset = "0", RANGE(0, 3650)},
    {"menu:first_within_days", TL_ENTER_NUMBER, "Days until the first payment, at most",
     .preset = "30", RANGE(0, 90), .rare = true},
    {"menu:grace_days", TL_ENTER_NUMBER, "Days that an installment may be late", .preset = "5",
     RANGE(0, 30), .rare = true},
    {"menu:misses", TL_ENTER_NUMBER, "Missed installments that end a plan", .preset = "2",
     RANGE(1, 12), .rare = true},
    {"menu:moves", TL_ENTER_NUMBER, "Changes that a customer may make", .preset = "2", RANGE(0, 12),
     .rare = true},
    {"menu:move_days", TL_ENTER_NUMBER, "Days by which an installment may move", .preset = "14",
     RANGE(0, 30), .rare = true},
    {"menu:tries", TL_ENTER_NUMBER, "Broken plans after which none is offered", .preset = "2",
     RANGE(1, 12), .rare = true},
    {"menu:pause_days", TL_ENTER_NUMBER, "Days of pause for a hardship", .preset = "30",
     RANGE(1, 90), .rare = true},
    {.key = NULL}};

/* ---- debits ---- */

#define LEAD "Banking days that your bank needs"
#define TRIES "Further tries after insufficient funds"

static const struct tl_setting_field ach[] = {
    {"ach:name", TL_ENTER_TEXT, "Your name on customers’ statements", .required = true,
     .note = "Up to 16 characters."},
    {"ach:company_id", TL_ENTER_TEXT, "Company ID", .required = true,
     .note = "The ten characters that your bank assigned."},
    {"ach:bank", TL_ENTER_TEXT, "Your bank’s name", .required = true},
    {"ach:routing", TL_ENTER_TEXT, "Its routing number", .required = true},
    {"ach:offset_account", TL_ENTER_TEXT, "Your account number", .rare = true,
     .note = "Only if your bank wants balanced files."},
    {"ach:origin", TL_ENTER_TEXT, "Immediate origin, if it is not the company ID", .rare = true},
    {"ach:description", TL_ENTER_TEXT, "Description", .preset = "PAYMENT", .rare = true},
    {"ach:lead_days", TL_ENTER_NUMBER, LEAD, .preset = "1", RANGE(1, 5), .rare = true},
    {"ach:retries", TL_ENTER_NUMBER, TRIES, .preset = "2", RANGE(0, 2), .rare = true},
    {.key = NULL}};

static const struct tl_setting_field sepa[] = {
    {"sepa:name", TL_ENTER_TEXT, "Your name on customers’ statements", .required = true},
    {"sepa:creditor_id", TL_ENTER_TEXT, "Creditor identifier", .required = true},
    {"sepa:iban", TL_ENTER_TEXT, "Your IBAN", .required = true},
    {"sepa:bic", TL_ENTER_TEXT, "BIC, if your bank wants it", .rare = true},
    {"sepa:notice_days", TL_ENTER_NUMBER, "Days of notice in your mandates", .preset = "14",
     RANGE(1, 60), .rare = true},
    {"sepa:description", TL_ENTER_TEXT, "Description", .preset = "Installment", .rare = true},
    {"sepa:lead_days", TL_ENTER_NUMBER, LEAD, .preset = "1", RANGE(1, 5), .rare = true},
    {"sepa:retries", TL_ENTER_NUMBER, TRIES, .preset = "2", RANGE(0, 2), .rare = true},
    {.key = NULL}};

static const struct tl_setting_field debits[] = {
    {"run.debits", TL_ENTER_FLAG, "Write a debit file on each weekday", .preset = "false",
     .note = "Someone must download it and give it to your bank on the same day.",
     .meaning = "whether to write [debit files](../guides/debits.md) on weekdays"},
    {"run.debit_hour", TL_ENTER_NUMBER, "Hour of the file", .preset = "8", RANGE(0, 23),
     .note = HOUR, .meaning = "when to write them"},
    {.key = NULL}};

/* ---- credit reporting ---- */

static const struct tl_setting_field bureaus[] = {
    {"run.metro2", TL_ENTER_SWITCH, "Report consumer debts each month",
     .note = "Each consumer first gets a notice by letter, so letters must be set up."},
    {"run.metro2.kind", TL_ENTER_CHOICE, "What you report",
     CHOICES("", "Choose one", "open", "Our own unsecured accounts, due in one payment",
             "installment", "Our own unsecured installment accounts",
             "collection", "Accounts placed with us", "bought", "Accounts that we bought"),
     .meaning = "`installment`, `open`, `collection` or `bought`"},
    {"run.metro2.identification", TL_ENTER_TEXT, "Identification number",
     .note = "The bureaus know your accounts by it. Do not change it after the first file.",
     .meaning = "your identification number"},
    {"run.metro2.name", TL_ENTER_TEXT, "Your name at the bureaus", .meaning = "your name"},
    {"run.metro2.address", TL_ENTER_TEXT, "Your address", .note = "On one line.",
     .meaning = "your address"},
    {"run.metro2.phone", TL_ENTER_TEXT, "Your phone", .meaning = "your phone"},
    {"run.metro2.equifax", TL_ENTER_TEXT, "Equifax program identifier",
     .meaning = "your program identifier there"},
    {"run.metro2.experian", TL_ENTER_TEXT, "Experian program identifier", .meaning = "likewise"},
    {"run.metro2.transunion", TL_ENTER_TEXT, "TransUnion program identifier",
     .meaning = "likewise"},
    {"run.metro2.innovis", TL_ENTER_TEXT, "Innovis program identifier", .rare = true,
     .meaning = "likewise"},
    {"run.metro2.creditors", TL_ENTER_CHOICE, "The original creditors’ trade",
     .note = "Only for accounts that were placed with you, or that you bought.",
     CHOICES("", "None", "1", "Retail", "2", "Medical", "3", "Oil company", "4", "Government",
             "5", "Personal services", "6", "Insurance", "7", "Education", "8", "Banking",
             "9", "Rental or leasing", "10", "Utilities", "11", "Cable or cellular",
             "12", "Financial", "13", "Credit union", "14", "Automotive", "15", "Check guarantee"),
     .meaning = "a collector's creditor classification, 1 to 15"},
    {"run.metro2.day", TL_ENTER_NUMBER, "Day of the month", .preset = "1", RANGE(1, 28),
     .note = "The first file is made on the next such day.",
     .meaning = "the day of the month, 1 to 28"},
    {"run.metro2.bureaus", TL_ENTER_TEXT, "Bureaus on your network that get it", .rare = true,
     .note = "Their names, with commas between them. Leave it empty for all.", .otherwise = "all",
     .meaning = "the bureaus on your ledger that get the file, with commas between them"},
    {"run.metro2.format", TL_ENTER_CHOICE, "Format", .preset = "lines", .rare = true,
     CHOICES("lines", "One line a record", "blocks", "Without line breaks", "packed", "Packed"),
     .meaning = "`lines`, `blocks` or `packed`"},
    {.key = NULL}};

#define SFTP     "From the next file on."
#define SFTP_URL "Such as sftp://upload.example.com/inbound."
#define HOST_KEY "Ask the bureau for its fingerprint, which begins with SHA256:."
#define SERVER   .page = "bureaus", .button = "Save server", .admin = true, .needs = "run.metro2", \
                 .lacking = "First turn credit reporting on."

static const struct tl_setting_field sftp[] = {
    {"run.metro2.sftp", TL_ENTER_SWITCH, "Send each file to this server", .note = SFTP},
    {"run.metro2.sftp.url", TL_ENTER_TEXT, "Address", .required = true, .note = SFTP_URL,
     .otherwise = "required", .meaning = "`sftp://HOST/FOLDER`"},
    {"run.metro2.sftp.host_key", TL_ENTER_TEXT, "Host key", .required = true, .note = HOST_KEY,
     .otherwise = "required", .meaning = "`SHA256:...`"},
    {"run.metro2.sftp.user", TL_ENTER_TEXT, "User name", .required = true, .otherwise = "required",
     .meaning = "yours"},
    {"run.metro2.sftp.password_file", TL_ENTER_SECRET, "Password", .required = true,
     .file = "bureau-sftp.secret", .bound = " url host_key user ", .otherwise = "required",
     .meaning = "its password"},
    {.key = NULL}};

static const struct tl_setting_field sftp2[] = {
    {"run.metro2.sftp2", TL_ENTER_SWITCH, "Send each file to this server", .note = SFTP},
    {"run.metro2.sftp2.url", TL_ENTER_TEXT, "Address", .required = true, .note = SFTP_URL},
    {"run.metro2.sftp2.host_key", TL_ENTER_TEXT, "Host key", .required = true, .note = HOST_KEY},
    {"run.metro2.sftp2.user", TL_ENTER_TEXT, "User name", .required = true},
    {"run.metro2.sftp2.password_file", TL_ENTER_SECRET, "Password", .required = true,
     .file = "bureau-sftp2.secret", .bound = " url host_key user "},
    {.key = NULL}};

static const struct tl_setting_field sftp3[] = {
    {"run.metro2.sftp3", TL_ENTER_SWITCH, "Send each file to this server", .note = SFTP},
    {"run.metro2.sftp3.url", TL_ENTER_TEXT, "Address", .required = true, .note = SFTP_URL},
    {"run.metro2.sftp3.host_key", TL_ENTER_TEXT, "Host key", .required = true, .note = HOST_KEY},
    {"run.metro2.sftp3.user", TL_ENTER_TEXT, "User name", .required = true},
    {"run.metro2.sftp3.password_file", TL_ENTER_SECRET, "Password", .required = true,
     .file = "bureau-sftp3.secret", .bound = " url host_key user "},
    {.key = NULL}};

/* ---- settings that no form above may change ---- */

const struct tl_setting_field tl_settings_without_form[] = {
    /* These have forms of their own. */
    {"live", TL_ENTER_FLAG, .preset = "false", .meaning = "whether messages go out"},
    {"test_address", TL_ENTER_TEXT,
     .meaning = "an email address that receives every message instead; needs `email`"},
    {"templates", TL_ENTER_TEXT,
     .meaning = "the folder of your [templates](../guides/templates.md)"},
    {"email.login", TL_ENTER_TEXT, .otherwise = "`password`",
     .meaning = "`microsoft` or `google` [signs in by OAuth](../guides/email.md), in the "
                "place of password files; it presets the users, the limits and, without "
                "`email.smtp`, both servers"},
    {"email.client_id", TL_ENTER_TEXT,
     .meaning = "of your registered application, which such a login needs"},
    {"email.client_secret_file", TL_ENTER_TEXT,
     .meaning = "the file with its secret, which Google needs"},
    {"email.tenant", TL_ENTER_TEXT, .otherwise = "the domain of `email.from`",
     .meaning = "your Microsoft directory's ID or domain"},
    {"email.user", TL_ENTER_TEXT, .meaning = "the SMTP login; needs `email.password_file`"},
    {"email.password_file", TL_ENTER_TEXT, .meaning = "the file with its password"},
    {"email.mailbox_user", TL_ENTER_TEXT,
     .meaning = "the IMAP login, which an IMAP mailbox needs; needs `email.mailbox_password_file`"},
    {"email.mailbox_password_file", TL_ENTER_TEXT, .meaning = "the file with its password"},
    {"email.from", TL_ENTER_TEXT, .otherwise = "required", .meaning = "the sending address"},
    {"email.smtp", TL_ENTER_TEXT, .otherwise = "required, or the provider's",
     .meaning = "`smtps://HOST`, `smtp://HOST:PORT` (STARTTLS), or `maildir:PATH` for trials"},
    {"email.mailbox", TL_ENTER_TEXT,
     .meaning = "where to read replies: `imaps://HOST/FOLDER`, `imap://HOST/FOLDER` or "
                "`maildir:PATH`; the folder defaults to `INBOX`"},
    {"run.default_backup", TL_ENTER_FLAG, .preset = "true",
     .meaning = "set `false` if your own timer makes the backups; the routine then makes them only "
                "if `run.backup` is there"},
    {"run.backup.key", TL_ENTER_TEXT, .otherwise = "`backup.key.pub`, which is made if it is missing",
     .meaning = "the file with the public backup key"},
    {"run.backup.folder", TL_ENTER_TEXT,
     .otherwise = "`/var/backups/tallystick/NAME` if it exists, else `backups`",
     .meaning = "where backups go"},
    {"run.backup.ship.folder", TL_ENTER_TEXT,
     .meaning = "a folder on another machine's disk that gets each backup, and the changes since"},
    {"run.backup.ship.every_seconds", TL_ENTER_NUMBER, .preset = "300", RANGE(1, 86400),
     .meaning = "the time between changes; three times as long without one raises the alarm"},
    /* These name a file or folder of the machine. */
    {"invoices", TL_ENTER_TEXT,
     .meaning = "the folder of `NUMBER.pdf` files for `email.attach: invoices`, with a dash for each slash. The statement "
                "replaces missing or ambiguous ones, and those past 20 files or 10 MiB"},
    {"email.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust for SMTP"},
    {"email.mailbox_ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust for IMAP"},
    {"provider.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust"},
    {"push.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust"},
    {"whatsapp.description", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "a [description](providers.md) with `texts`, or its file"},
    {"whatsapp.base_url", TL_ENTER_TEXT, .otherwise = "required", .meaning = "the API's `https://` address"},
    {"whatsapp.account", TL_ENTER_TEXT, .meaning = "your account, also for a basic login"},
    {"whatsapp.secret_file", TL_ENTER_TEXT, .otherwise = "required", .meaning = "the file with the token"},
    {"whatsapp.from", TL_ENTER_TEXT, .otherwise = "required", .meaning = "your number, like `+12025550100`"},
    {"whatsapp.values", TL_ENTER_TEXT, .meaning = "names and texts that the description needs"},
    {"whatsapp.timeout_seconds", TL_ENTER_NUMBER, .preset = "30", RANGE(1, 600), .meaning = "how long to wait for each answer"},
    {"crm.description", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "a [description](providers.md) with `crm`, or its file"},
    {"crm.base_url", TL_ENTER_TEXT, .otherwise = "required", .meaning = "the API's `https://` address"},
    {"crm.account", TL_ENTER_TEXT, .meaning = "the client's id, if the login needs one"},
    {"crm.secret_file", TL_ENTER_TEXT, .otherwise = "required", .meaning = "the file with the token or the client's secret"},
    {"crm.consumers", TL_ENTER_FLAG, .preset = "false", .meaning = "whether customers with a consumer's debt take part"},
    {"crm.ca_file", TL_ENTER_TEXT, .otherwise = "the system's", .meaning = "the certificate authorities to trust"},
    {"crm.timeout_seconds", TL_ENTER_NUMBER, .preset = "30", RANGE(1, 600), .meaning = "how long to wait for each answer"},
    {"run.in", TL_ENTER_TEXT, .otherwise = "`in`",
     .meaning = "the drop folder; keep it on one file system"},
    {"run.out", TL_ENTER_TEXT, .otherwise = "`out`",
     .meaning = "the folder for the files that it writes"},
    {"run.person_key", TL_ENTER_TEXT, .meaning = "the file with the consortium's matching key"},
    {"assistant.w9", TL_ENTER_TEXT, .meaning = "your Form W-9 as a PDF, for businesses that ask"},
    {"portal.yaml:cards.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust"},
    /* These need files that the operator writes. */
    {"provider.values", TL_ENTER_TEXT, .meaning = "names and texts that the description needs"},
    {"run.imports", TL_ENTER_TEXT,
     .meaning = "up to 32 pairs `NAME: mapping.yaml`, in loading order"},
    {"run.witnesses", TL_ENTER_TEXT,
     .meaning = "up to 8 pairs `URL: VERIFIER-KEY` of [witnesses](outside-checks.md#add-a-witness) "
                "that cosign each day's checkpoint"},
    {"run.metro2.profile", TL_ENTER_TEXT,
     .meaning = "the furnisher's profile; otherwise `kind` and your details make one"},
    {"run.metro2.vault", TL_ENTER_FLAG, .preset = "true",
     .meaning = "whether to read personal data from the vault; `false` needs `run.metro2.side`"},
    {"run.metro2.side", TL_ENTER_TEXT, .meaning = "a side file"},
    {"run.metro2.map", TL_ENTER_TEXT,
     .meaning = "the mapping that turns the side file's account numbers into case ids"},
    {"run.metro2.previous", TL_ENTER_TEXT,
     .meaning = "the last file that you sent before the routine wrote its first"},
    /* The mailbox's tokens would go there. */
    {"email.authorize_url", TL_ENTER_TEXT, .otherwise = "the provider's",
     .meaning = "where people sign in; needs `email.token_url` and `email.smtp`"},
    {"email.token_url", TL_ENTER_TEXT, .otherwise = "the provider's",
     .meaning = "where tokens come from; `email.ca_file` applies to it"},
    {"email.scope", TL_ENTER_TEXT, .otherwise = "the provider's",
     .meaning = "the permissions to ask for"},
    /* These must fit the machine's network and proxy. */
    {"email.resolver", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the DNS server for that check: an IPv4 address, optionally with `:PORT`"},
    {"portal.yaml:listen", TL_ENTER_TEXT, .otherwise = "`127.0.0.1:7490`",
     .meaning = "the IP address and port"},
    {"portal.yaml:hosts", TL_ENTER_TEXT,
     .meaning = "host names to accept besides `localhost`, the address in `listen` and the host of "
                "`url`; up to 16 with the last"},
    {"portal.yaml:budget_hosts", TL_ENTER_TEXT, .otherwise = "none",
     .meaning = "SimpleFIN servers from which debtors may fill in the budget form: host names, "
                "with spaces between them"},
    /* serve.yaml is the operator's alone, because it decides who reaches the pages. */
    {"serve.yaml:listen", TL_ENTER_TEXT, .otherwise = "`127.0.0.1:7480`",
     .meaning = "the IP address and port"},
    {"serve.yaml:hosts", TL_ENTER_TEXT,
     .meaning = "up to 16 host names to accept besides `localhost` and the address in `listen`; "
                "sign-in links use the first"},
    {"serve.yaml:second_factor", TL_ENTER_TEXT, .otherwise = "`optional`",
     .meaning = "`required`: staff and guests without an authenticator app reach only its setup"},
    {"serve.yaml:single_sign_on.issuer", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "the address of an OpenID Connect provider"},
    {"serve.yaml:single_sign_on.client_id", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "the ID of the application that you registered there"},
    {"serve.yaml:single_sign_on.secret_file", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "the file with its secret"},
    {"serve.yaml:single_sign_on.second_factor", TL_ENTER_FLAG, .preset = "false",
     .meaning = "the provider asks everybody for a second factor"},
    {"serve.yaml:single_sign_on.passwords", TL_ENTER_FLAG, .preset = "true",
     .meaning = "staff may also sign in with a password"},
    {"serve.yaml:single_sign_on.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust"},
    {"serve.yaml:large_from", TL_ENTER_NUMBER, .preset = "10000", RANGE(1, 100000000),
     .meaning = "with this many debts or more, pages show totals with the time of their count, and "
                "long work with its progress, instead of waiting"},
    {"serve.yaml:limits.connections", TL_ENTER_NUMBER, .preset = "256", RANGE(4, 4096),
     .meaning = "open connections, of which three quarters can have active requests"},
    {"serve.yaml:limits.requests_per_second", TL_ENTER_NUMBER, .preset = "2000", RANGE(1, 1000000),
     .meaning = "for each API token; bursts may double it. It has no effect on the portal"},
    {"serve.yaml:limits.request_seconds", TL_ENTER_NUMBER, .preset = "30", RANGE(1, 600),
     .meaning = "the time to send a request or read its answer"},
    {"serve.yaml:limits.idle_seconds", TL_ENTER_NUMBER, .preset = "75", RANGE(1, 3600),
     .meaning = "the time between requests"},
    {"serve.yaml:limits.workers", TL_ENTER_NUMBER, .preset = "8", RANGE(1, 64),
     .meaning = "concurrent operations for each key"},
    {"serve.yaml:webhooks.name", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "up to 40 lowercase letters, digits, `-` and `_`; a new name starts over"},
    {"serve.yaml:webhooks.url", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "where events go"},
    {"serve.yaml:webhooks.secret_file", TL_ENTER_TEXT, .otherwise = "required",
     .meaning = "the file with the signing secret"},
    {"serve.yaml:webhooks.old_secret_file", TL_ENTER_TEXT,
     .meaning = "the file with the previous secret, which also signs requests"},
    {"serve.yaml:webhooks.types", TL_ENTER_TEXT, .otherwise = "all",
     .meaning = "a list of event types, like `[tallystick.payment]`"},
    {"serve.yaml:webhooks.start", TL_ENTER_TEXT, .otherwise = "`now`",
     .meaning = "`now`, `beginning` or an event's id"},
    {"serve.yaml:webhooks.ca_file", TL_ENTER_TEXT, .otherwise = "the system's",
     .meaning = "the certificate authorities to trust"},
    {.key = NULL}};

/* ---- the forms, in the order of their pages ---- */

const struct tl_setting_form tl_setting_forms[] = {
    {"sender", "sending", "Your business", sender, .about = "Every message shows this.",
     .button = "Save details"},
    {"times", "limits", "When messages go out", times, .button = "Save times"},
    {"statements", "limits", "Monthly statements", statements, .button = "Save statements",
     .about = "Each business customer with a balance gets one by email, on the next sending day."},
    {"ages", "limits", "When sending stops", ages, .button = "Save days",
     .about = "Without fresh files, customers who have paid could get a reminder. So sending "
              "stops, and you get a warning two working days before. 0 never stops it."},
    {"limits", "limits", "How many", limits, .button = "Save limits"},
    {"email", "channels", "Email", email, .button = "Save email settings", .admin = true,
     .needs = "email.from", .lacking = "First connect a mail server, under Sending."},
    {"letters", "channels", "Letters", letters, .button = "Save letter settings"},
    {"provider", "channels", "Texts and recorded calls", provider, .button = "Save provider",
     .admin = true, .test = "provider-test",
     .about = "Twilio does not carry texts for collection agencies."},
    {"push", "channels", "Push notifications to your own app", push, .button = "Save push settings",
     .admin = true, .folded = true, .needs = "portal",
     .lacking = "A notification leads to the portal, so set that up first."},
    {"alerts", "alerts", "Alerts and the daily summary", alerts, .button = "Save recipients"},
    {"routine", "alerts", "The daily routine", routine, .button = "Save routine", .admin = true,
     .folded = true, .about = "Few businesses need to change this."},
    {"portal", "portal", "The customers’ page", portal, .button = "Save portal", .admin = true,
     .test = "portal-test", .about = "Your operator installs it once."},
    {"assistant", "portal", "The assistant", assistant, .button = "Save assistant",
     .needs = "portal", .lacking = "The assistant answers with links, so it needs the portal."},
    {"calls", "portal", "Calls that come in", calls, .button = "Save call settings", .admin = true,
     .folded = true, .needs = "portal.yaml:url",
     .lacking = "The portal answers the calls, so set that up first."},
    {"menu", "plans", "What customers can choose", menu, .button = "Save plans",
     .store = TL_KEPT_IN_POLICY,
     .about = "On the portal, without asking you. Running plans keep their installments."},
    {"cards", "cards", "Stripe", cards, .button = "Save card settings", .admin = true,
     .test = "cards-test", .about = "Help lists the rights and events to choose at Stripe.",
     .needs = "portal.yaml:url", .lacking = "Customers pay on the portal, so set that up first."},
    {"ach", "debits", "In US dollars (ACH)", ach, .button = "Save ACH details", .admin = true,
     .store = TL_KEPT_FOR_DEBITS, .about = "Your bank gives you these details."},
    {"sepa", "debits", "In euros (SEPA)", sepa, .button = "Save SEPA details", .admin = true,
     .store = TL_KEPT_FOR_DEBITS, .folded = true},
    {"debits", "debits", "Debit files", debits, .button = "Save debit settings", .admin = true},
    {"bureaus", "bureaus", "What the bureaus know you by", bureaus, .admin = true,
     .button = "Save credit reporting", .about = "Each bureau gives you these with its agreement."},
    {"sftp", .title = "A bureau’s SFTP server", .fields = sftp, SERVER, .test = "bureaus-test",
     .about = "A bureau that shares your Tallystick network needs none."},
    {"sftp2", .title = "A second server", .fields = sftp2, SERVER, .folded = true},
    {"sftp3", .title = "A third server", .fields = sftp3, SERVER, .folded = true},
    {TL_SHIP_FORM, "backups", "A place off this machine", ship, .button = "Save server",
     .admin = true, .test = "ship-test", .about = "An SFTP server gets only encrypted files.",
     .lacking = "Your operator has chosen this place, and only they can change it."},
    {"backup", "backups", "Every night", backup, .button = "Save backup settings", .admin = true},
    {.name = NULL}};

const struct tl_setting_task tl_setting_tasks[] = {
    {"provider-test", "Test the provider", "Tested the provider of texts"},
    {"portal-test", "Test the portal", "Tested the portal"},
    {"cards-test", "Test the key", "Tested the card processor’s key"},
    {"bureaus-test", "Test the servers", "Tested the bureaus’ servers"},
    {"doctor", "Check now", "Checked the installation"},
    {"backup", "Back up now", "Made a backup"},
    {"backup-key", "Use this key", "Gave a key for the backups"},
    {"ship-test", "Test the server", "Tested the server for backups"},
    {"debit-sent", "The bank has it", "Gave a debit file to the bank"},
    {TL_REPORT_COPY_TASK, NULL, "Downloaded a credit reporting file"},
    {TL_DROPPED_COPY_TASK, NULL, "Opened a dropped file"},
    {TL_DROPPED_CLOSE_TASK, NULL, "Resolved a dropped file"},
    {TL_DROPPED_REPLACE_TASK, NULL, "Replaced a dropped file"},
    {"placing", "Turn placements on", "Turned placements on for a guest"},
    {"state-tables", "Adopt", "Chose unreviewed state rule tables"},
    {"state-approval", "Approve", "Approved unreviewed state rule tables"},
    {.name = NULL}};

/* clang-format on */
