/* Every setting that staff can change on a page: its wording, order and checks.
 *
 * To add one, declare its key in a file *_keys.def and give it a row here.  A row must never let
 * its value name a file, a folder or a program.  tests/tools/make_settings.py finds a key without a
 * row. */
#include "forms.h"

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
    {"sender.name", TL_ENTER_TEXT, "Business name", .required = true},
    {"sender.address", TL_ENTER_LINES, "Postal address",
     .note = "Where customers send payments and disputes."},
    {"sender.phone", TL_ENTER_TEXT, "Phone", .note = "A number at which a person answers."},
    {"sender.pay", TL_ENTER_LINES, "How to pay",
     .note = "For example: Pay by ACH or check, and quote your invoice numbers."},
    {"sender.pay_url", TL_ENTER_TEXT, "Link for paying", .rare = true,
     .note = "It begins with https://. Write {reference} where the payment reference goes."},
    {"sender.email", TL_ENTER_TEXT, "Email address for questions", .rare = true},
    {"sender.hours", TL_ENTER_TEXT, "When you answer the phone", .rare = true},
    {"sender.contact", TL_ENTER_TEXT, "Whom to ask for", .rare = true},
    {"sender.language", TL_ENTER_CHOICE, "Language", LANGUAGES, .rare = true,
     .note = "For customers whose language you have not entered."},
    {.key = NULL}};

static const struct tl_setting_field times[] = {
    {"days", TL_ENTER_CHOICES, "Days", .preset = "mon, tue, wed, thu, fri", .list = true,
     CHOICES("mon", "Monday", "tue", "Tuesday", "wed", "Wednesday", "thu", "Thursday",
             "fri", "Friday", "sat", "Saturday", "sun", "Sunday", "holidays", "Also on holidays")},
    {"hours", TL_ENTER_TEXT, "Hours", .preset = "09:00-19:00",
     .note = "In the customer’s time zone, between 08:00 and 21:00."},
    {"reminder_hour", TL_ENTER_NUMBER, "Hour of reminders", RANGE(8, 20),
     .note = "Such as 17 for 5 pm. If it is empty, they go out when the hours begin."},
    {"time_zone", TL_ENTER_TEXT, "Your time zone",
     .note = "Such as America/Chicago. If it is empty, that of this machine counts."},
    {.key = NULL}};

static const struct tl_setting_field ages[] = {
    {"max_age.list", TL_ENTER_NUMBER, "Days after the last list of invoices", .preset = "10",
     RANGE(0, 366)},
    {"max_age.bank", TL_ENTER_NUMBER, "Days after the last bank file", .preset = "5", RANGE(0, 366),
     .note = "Counted from its last transaction: enter 10 if you upload one a week. If you "
             "upload none, leave this as it is."},
    {"max_age.import", TL_ENTER_NUMBER, "Days after the last import", .preset = "0", RANGE(0, 366),
     .rare = true},
    {.key = NULL}};

static const struct tl_setting_field limits[] = {
    {"weekly_cap", TL_ENTER_NUMBER, "Messages to one customer in a week", .preset = "3",
     RANGE(1, 7)},
    {"daily_cap", TL_ENTER_NUMBER, "Messages in a day", .preset = "1000", RANGE(1, 10000000)},
    {"reminders", TL_ENTER_CHOICE, "How reminders go out", .list = true,
     .note = "Each takes the first way that reaches the customer.",
     CHOICES("", "Every way that is set up", "email", "Email only", "email, letter",
             "Email, or else a letter", "email, text", "Email, or else a text", "text, email",
             "A text, or else email", "text, email, letter", "A text, email, or else a letter",
             "email, push, text, letter", "Email, a push notification, a text, or else a letter",
             "text", "Texts only", "letter", "Letters only")},
    {"surge", TL_ENTER_NUMBER, "Hold an unusually busy day", .preset = "3", RANGE(0, 100),
     .rare = true,
     .note = "When over 100 messages are due, and this many times more than on any recent day. "
             "0 never holds."},
    {.key = NULL}};

static const struct tl_setting_field email[] = {
    {"email.from_name", TL_ENTER_TEXT, "Sender’s name",
     .note = "Shown in the customer’s inbox. If it is empty, your business name is."},
    {"email.reply_to", TL_ENTER_TEXT, "Address for replies",
     .note = "Only if it is not the sending address. It must reach your incoming server."},
    {"email.attach", TL_ENTER_CHOICE, "Attachment", .preset = "statement",
     CHOICES("statement", "A statement", "nothing", "Nothing")},
    {"email.per_day", TL_ENTER_NUMBER, "Your provider’s limit for 24 hours", RANGE(0, 100000000),
     .rare = true, .note = "Those of Microsoft and Google are known. 0 is no limit."},
    {"email.per_minute", TL_ENTER_NUMBER, "Your provider’s limit for a minute", RANGE(0, 1000000),
     .rare = true},
    {"email.connections", TL_ENTER_NUMBER, "Connections to the mail server", RANGE(1, 32),
     .rare = true, .note = "The most at once. More are faster on a busy morning."},
    {"email.return_path", TL_ENTER_TEXT, "Address for bounces", .rare = true},
    {"email.unsubscribe_url", TL_ENTER_TEXT, "Your own link for unsubscribing", .rare = true,
     .note = "It begins with https:// and has {id}. Your website must record each opt-out."},
    {"email.dkim_selector", TL_ENTER_TEXT, "DKIM selector", .rare = true,
     .note = "For the test email’s check of your domain."},
    {"email.tls", TL_ENTER_CHOICE, "Encryption to the outgoing server", TLS},
    {"email.mailbox_tls", TL_ENTER_CHOICE, "Encryption to the incoming server", TLS},
    {"email.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for a server", .preset = "120",
     RANGE(1, 1800), .rare = true},
    {.key = NULL}};

static const struct tl_setting_field letters[] = {
    {"letters", TL_ENTER_SWITCH, "Write letters",
     .note = "Demands, notices, and reminders to customers without email."},
    {"letters.folder", TL_ENTER_FIXED, .offer = "letters"},
    {"letters.paper", TL_ENTER_CHOICE, "Paper", .preset = "letter",
     CHOICES("letter", "US Letter", "a4", "A4")},
    {"letters.duplex", TL_ENTER_FLAG, "We print on both sides", .preset = "false"},
    {"letters.format", TL_ENTER_CHOICE, "Format", .preset = "pdf", .rare = true,
     .note = "Your operator passes CSV files on to the vendor.",
     CHOICES("pdf", "PDF, to print", "csv", "CSV, for a vendor")},
    {"letters.mailed", TL_ENTER_CHOICE, "Letters count as mailed", .rare = true,
     CHOICES("", "As usual for the format", "confirm", "When we confirm it", "at-once", "At once")},
    {.key = NULL}};

static const struct tl_setting_field provider[] = {
    {"provider", TL_ENTER_SWITCH, "Use Twilio, or the provider that your operator has set up",
     .note = "Only customers who have agreed get texts or calls."},
    {"provider.description", TL_ENTER_FIXED, .offer = "twilio.yaml"},
    {"provider.account", TL_ENTER_TEXT, "Account", .note = "Twilio calls it the Account SID."},
    {"provider.secret_file", TL_ENTER_SECRET, "Token", .required = true, .file = "provider.secret",
     .bound = " base_url account user "},
    {"provider.from", TL_ENTER_TEXT, "Your number", .required = true,
     .note = "Such as +12025550100. Use it for nothing else."},
    {"provider.use", TL_ENTER_CHOICE, "Use it for", .offer = "texts",
     .note = "Your operator prepares recorded calls.",
     CHOICES("texts", "Texts", "calls", "Recorded calls", "", "Both")},
    {"provider.base_url", TL_ENTER_TEXT, "Address of the provider’s API", .required = true,
     .offer = "https://api.twilio.com", .rare = true},
    {"provider.user", TL_ENTER_TEXT, "User name, if it is not the account", .rare = true},
    {"provider.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for an answer", .preset = "30",
     RANGE(1, 600), .rare = true},
    {.key = NULL}};

static const struct tl_setting_field push[] = {
    {"push", TL_ENTER_SWITCH, "Use Expo, or the provider that your operator has set up",
     .note = "Only devices whose consent your app has recorded get them."},
    {"push.description", TL_ENTER_FIXED, .offer = "expo.yaml"},
    {"push.secret_file", TL_ENTER_SECRET, "Access token", .required = true, .file = "push.secret",
     .bound = " base_url account "},
    {"push.base_url", TL_ENTER_TEXT, "Address of the provider’s API", .required = true,
     .offer = "https://exp.host", .rare = true},
    {"push.account", TL_ENTER_TEXT, "Account, if the provider needs one", .rare = true},
    {"push.timeout_seconds", TL_ENTER_NUMBER, "Seconds to wait for an answer", .preset = "30",
     RANGE(1, 600), .rare = true},
    {.key = NULL}};

/* ---- the routine ---- */

static const struct tl_setting_field alerts[] = {
    {"run.staff", TL_ENTER_ADDRESSES, "Who gets them", .list = true,
     .note = "Up to 16 email addresses. If it is empty, the first admin who signs in with one "
             "gets them."},
    {"run.summary_hour", TL_ENTER_NUMBER, "Hour of the summary", .preset = "9", RANGE(0, 23),
     .note = HOUR},
    {.key = NULL}};

static const struct tl_setting_field routine[] = {
    {"run.close_days", TL_ENTER_FLAG, "Close each business day", .preset = "true",
     .note = "A closed day cannot be reopened, and no messages go out while an earlier one is open."},
    {"run.match", TL_ENTER_CHOICE, "Find debts of the same person", .preset = "auto",
     CHOICES("auto", "When it is needed", "always", "Every day", "never", "Never")},
    {"run.every_seconds", TL_ENTER_NUMBER, "Seconds between checks", .preset = "300",
     RANGE(1, 3600)},
    {"run.settle_seconds", TL_ENTER_NUMBER, "Seconds before a dropped file is read", .preset = "30",
     RANGE(0, 600)},
    {"run.keep_days", TL_ENTER_NUMBER, "Days to keep dropped files", .preset = "90",
     RANGE(0, 36500), .note = "0 keeps them forever."},
    {"run.limit_minutes", TL_ENTER_NUMBER, "Minutes that one job may take", .preset = "240",
     RANGE(1, 1440)},
    {.key = NULL}};

static const struct tl_setting_field backup[] = {
    {"run.backup.keep", TL_ENTER_NUMBER, "Backups to keep", .preset = "7", RANGE(1, 1000)},
    {"run.backup.hour", TL_ENTER_NUMBER, "Hour of the backup", .preset = "2", RANGE(0, 23),
     .note = HOUR},
    {.key = NULL}};

/* ---- the portal ---- */

static const struct tl_setting_field portal[] = {
    {"portal", TL_ENTER_SWITCH, "Link to the portal in every message", .follows = "portal.yaml:url",
     .note = "Test the portal first."},
    {"portal.yaml:url", TL_ENTER_TEXT, "Address of the portal", .required = true,
     .note = "Your operator has it, such as https://pay.example.com. Links in earlier messages "
             "keep the old address."},
    {"portal.yaml:hours", TL_ENTER_TEXT, "When you answer the phone",
     .note = "Such as: Monday to Friday, 9 am to 5 pm."},
    {"portal.yaml:hours_es", TL_ENTER_TEXT, "The same in Spanish", .rare = true},
    {"portal.yaml:name", TL_ENTER_TEXT, "Business name, if not as in messages", .rare = true},
    {"portal.yaml:address", TL_ENTER_LINES, "Postal address, if not as in messages", .rare = true},
    {"portal.yaml:phone", TL_ENTER_TEXT, "Phone, if not as in messages", .rare = true},
    {"portal.yaml:language", TL_ENTER_CHOICE, "Language", LANGUAGES, .rare = true,
     .note = "For visitors whose language is not known."},
    {.key = NULL}};

static const struct tl_setting_field assistant[] = {
    {"assistant.enabled", TL_ENTER_FLAG, "Answer simple replies automatically", .preset = "true",
     .note = "Such as a question about the balance. The rest waits for your staff."},
    {"assistant.crisis_line_at_once", TL_ENTER_FLAG, "Send the crisis line at any hour",
     .preset = "true", .note = "To a customer who writes of self-harm, even after an opt-out."},
    {.key = NULL}};

static const struct tl_setting_field calls[] = {
    {"portal.yaml:calls", TL_ENTER_SWITCH, "Answer calls to your Twilio number",
     .note = "At Twilio, set the number’s webhook for calls to your portal’s address followed by "
             "/calls."},
    {"portal.yaml:calls.secret_file", TL_ENTER_SECRET, "Auth token", .required = true,
     .file = "calls.secret"},
    {"portal.yaml:calls.staff_phone", TL_ENTER_TEXT, "Number for callers who want a person",
     .note = "If it is empty, or nobody answers, the request joins your replies."},
    {"portal.yaml:calls.link_by_text", TL_ENTER_FLAG, "Offer a link by text", .preset = "true",
     .note = "Turn this off if you send no texts."},
    {.key = NULL}};

static const struct tl_setting_field cards[] = {
    {"portal.yaml:cards", TL_ENTER_SWITCH, "Take card payments through Stripe",
     .note = "Turning this off ends automatic charges, and payments under way are not recorded."},
    {"portal.yaml:cards.processor", TL_ENTER_FIXED, .offer = "stripe"},
    {"portal.yaml:cards.key_file", TL_ENTER_SECRET, "Restricted key", .required = true,
     .file = "cards.key", .bound = " url ", .note = "It begins with rk_live_."},
    {"portal.yaml:cards.secret_file", TL_ENTER_SECRET, "Signing secret", .required = true,
     .file = "cards.secret",
     .note = "Of a webhook for your portal’s address followed by /events/stripe."},
    {"portal.yaml:cards.old_secret_file", TL_ENTER_SECRET, "Previous signing secret",
     .file = "cards.old-secret", .rare = true, .note = "While you replace it."},
    {"portal.yaml:cards.page_url", TL_ENTER_TEXT, "Your own checkout domain", .rare = true,
     .note = "Such as https://checkout.example.com."},
    {"portal.yaml:cards.url", TL_ENTER_TEXT, "Address of Stripe’s API", .required = true,
     .offer = "https://api.stripe.com", .rare = true},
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
     .note = "Someone must download it and give it to your bank on the same day."},
    {"run.debit_hour", TL_ENTER_NUMBER, "Hour of the file", .preset = "8", RANGE(0, 23),
     .note = HOUR},
    {.key = NULL}};

/* ---- credit reporting ---- */

static const struct tl_setting_field bureaus[] = {
    {"run.metro2", TL_ENTER_SWITCH, "Report consumer debts each month",
     .note = "Each consumer first gets a notice by letter, so letters must be set up."},
    {"run.metro2.kind", TL_ENTER_CHOICE, "What you report",
     CHOICES("", "Choose one", "open", "Our own unsecured accounts, due in one payment",
             "installment", "Our own unsecured installment accounts",
             "collection", "Accounts placed with us", "bought", "Accounts that we bought")},
    {"run.metro2.identification", TL_ENTER_TEXT, "Identification number",
     .note = "The bureaus know your accounts by it. Do not change it after the first file."},
    {"run.metro2.name", TL_ENTER_TEXT, "Your name at the bureaus", .rare = false},
    {"run.metro2.address", TL_ENTER_TEXT, "Your address", .note = "On one line."},
    {"run.metro2.phone", TL_ENTER_TEXT, "Your phone", .rare = false},
    {"run.metro2.equifax", TL_ENTER_TEXT, "Equifax program identifier", .rare = false},
    {"run.metro2.experian", TL_ENTER_TEXT, "Experian program identifier", .rare = false},
    {"run.metro2.transunion", TL_ENTER_TEXT, "TransUnion program identifier", .rare = false},
    {"run.metro2.innovis", TL_ENTER_TEXT, "Innovis program identifier", .rare = true},
    {"run.metro2.creditors", TL_ENTER_CHOICE, "The original creditors’ trade",
     .note = "Only for accounts that were placed with you, or that you bought.",
     CHOICES("", "None", "1", "Retail", "2", "Medical", "3", "Oil company", "4", "Government",
             "5", "Personal services", "6", "Insurance", "7", "Education", "8", "Banking",
             "9", "Rental or leasing", "10", "Utilities", "11", "Cable or cellular",
             "12", "Financial", "13", "Credit union", "14", "Automotive", "15", "Check guarantee")},
    {"run.metro2.day", TL_ENTER_NUMBER, "Day of the month", .preset = "1", RANGE(1, 28),
     .note = "The first file is made on the next such day."},
    {"run.metro2.format", TL_ENTER_CHOICE, "Format", .preset = "lines", .rare = true,
     CHOICES("lines", "One line a record", "blocks", "Without line breaks", "packed", "Packed")},
    {.key = NULL}};

#define SFTP     "From the next file on."
#define SFTP_URL "Such as sftp://upload.example.com/inbound."
#define HOST_KEY "Ask the bureau for its fingerprint, which begins with SHA256:."
#define SERVER   .page = "bureaus", .button = "Save server", .admin = true, .needs = "run.metro2", \
                 .lacking = "First turn credit reporting on."

static const struct tl_setting_field sftp[] = {
    {"run.metro2.sftp", TL_ENTER_SWITCH, "Send each file to this server", .note = SFTP},
    {"run.metro2.sftp.url", TL_ENTER_TEXT, "Address", .required = true, .note = SFTP_URL},
    {"run.metro2.sftp.host_key", TL_ENTER_TEXT, "Host key", .required = true, .note = HOST_KEY},
    {"run.metro2.sftp.user", TL_ENTER_TEXT, "User name", .required = true},
    {"run.metro2.sftp.password_file", TL_ENTER_SECRET, "Password", .required = true,
     .file = "bureau-sftp.secret", .bound = " url host_key user "},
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

/* ---- the forms, in the order of their pages ---- */

const struct tl_setting_form tl_setting_forms[] = {
    {"sender", "sending", "Your business", sender, .about = "Every message shows this.",
     .button = "Save details"},
    {"times", "limits", "When messages go out", times, .button = "Save times"},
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
    {"backup", "backups", "Every night", backup, .button = "Save backup settings", .admin = true,
     .needs = "run.backup.key", .lacking = "Nightly backups begin once you have a key."},
    {.name = NULL}};

const struct tl_setting_task tl_setting_tasks[] = {
    {"provider-test", "Test the provider", "Tested the provider of texts"},
    {"portal-test", "Test the portal", "Tested the portal"},
    {"cards-test", "Test the key", "Tested the card processor’s key"},
    {"bureaus-test", "Test the servers", "Tested the bureaus’ servers"},
    {"doctor", "Check now", "Checked the installation"},
    {"backup", "Back up now", "Made a backup"},
    {"backup-key", "Start backups", "Set the key of the backups"},
    {"debit-sent", "The bank has it", "Gave a debit file to the bank"},
    {TL_DROPPED_COPY_TASK, NULL, "Opened a dropped file"},
    {TL_DROPPED_CLOSE_TASK, NULL, "Resolved a dropped file"},
    {TL_DROPPED_REPLACE_TASK, NULL, "Replaced a dropped file"},
    {"placing", "Turn placements on", "Turned placements on for a guest"},
    {"state-tables", "Adopt", "Chose unreviewed state rule tables"},
    {"state-approval", "Approve", "Approved unreviewed state rule tables"},
    {.name = NULL}};

/* clang-format on */
