/* The headings that people give their columns, for each kind of table that they send.
 *
 * The kinds share few words on purpose.  In a bank's file a column's role decides whether its cell
 * is part of the entry's text, which is part of the entry's identity: a new name there can make an
 * old payment look new. */
#include "heading_table.h"

#include "tl/basics.h"

/* ---- lists of open items, and files for a mapping ---- */

const struct tl_list_heading tl_list_headings[TL_LIST_ALL_ROLES] = {
    [TL_LIST_REFERENCE] =
        {"reference",
         {"invoice nbr|reference nbr|inv num|invoice number|invoice no|invoice num|invoice "
          "nr|invoice id|invoice ref|inv no|inv "
          "number|invoice|bill number|bill no|document number|document no|doc no|doc number|"
          "transaction number|transaction no|trx number|trans no|invoice cm|voucher "
          "no|~transaction|~id no|~ref no|"
          "transaction id|case id|case number|case no|debt id|~num|~number|~no|~reference|~ref|"
          "~document|~reference number|~id|~inv",
          "rechnungsnummer|rechnungsnr|belegfeld 1|rechnungs nr|rechnung nr|rechnung|re "
          "nr|belegnummer|"
          "belegnr|beleg nr|~aktenzeichen|~vorgang|~vorgangsnummer|~opos nr",
          "n facture|no facture|num facture|numero facture|facture|n piece|no piece|numero piece|"
          "~piece|~numero|~reference facture",
          "n factura|no factura|num factura|numero factura|factura|~numero|~n documento|~numero "
          "documento|~referencia"}},
    [TL_LIST_CUSTOMER_NUMBER] =
        {"customer_number",
         {"customer number|customer no|customer id|customer code|customer nr|client number|client "
          "no|client id|client code|account number|account no|debtor number|debtor no|debtor id|"
          "bp code|bp no|bp number|bp id|business partner code|business partner no|business "
          "partner number|card code|cust code|~tenant id|~tenant no|~tenant number|~tenant code|"
          "cust no|cust id|card id|customer account|~customer|~account|~client",
          "kundennummer|kundennr|kunden nr|kunden nummer|kunde nr|debitorennummer|debitorennr|"
          "debitor nr|debitoren "
          "nr|debitornummer|debitorenkonto|~debitor|~konto|~kunde|~kontonummer",
          "code client|n client|no client|numero client|compte client|compte tiers|code tiers|"
          "~compte|~client",
          "cod cliente|codigo cliente|n cliente|num cliente|numero cliente|id cliente|~cuenta|"
          "~cliente|~codigo"}},
    [TL_LIST_CUSTOMER_NAME] =
        {"customer_name",
         {"cust name|customer|customer name|client|client name|debtor|debtor name|contact "
          "name|company|"
          "company name|business name|account name|~bill to|~billed to|~sold to|payer|payer "
          "name|full name|name|"
          "customer full name|partner|partner display "
          "name|customer display name|organization|organization name|organisation|organisation "
          "name|bp name|~tenant|~resident|~lessee|~contact|~payee|~counterparty",
          "kunde|kundenname|name kunde|debitor|debitorname|schuldner|firma|firmenname|auftraggeber|"
          "zahlungspflichtig*|beguenstigt* zahlungspflichtig*|name zahlungsbeteiligt*|name|"
          "~beschriftung|~rechnungsempfanger|~empfanger",
          "client|nom client|nom|raison sociale|intitule|debiteur|societe|tiers|donneur ordre|"
          "~intitule compte|~emetteur",
          "cliente|nombre cliente|nombre|razon social|nombre empresa|empresa|deudor|ordenante|"
          "~titular|~contacto"}},
    [TL_LIST_ISSUED_ON] =
        {"issued_on",
         {"date|invoice date|issue date|date issued|issued|issued on|document date|doc date|bill "
          "date|posting date|posted date|booking date|transaction date|trx date|inv "
          "date|~opened|~created|~posted",
          "datum|rechnungsdatum|belegdatum|buchungsdatum|buchungstag|ausstellungsdatum|~buchung|"
          "~*datum",
          "date|date facture|date facturation|date piece|date emission|date comptabilisation|date "
          "operation|~date comptable",
          "fecha|fecha factura|fecha emision|fecha documento|fecha operacion|f operativa|f "
          "operacion|f factura|fecha contable|~fecha operativa"}},
    [TL_LIST_DUE_ON] = {"due_on",
                        {"due date|due|due on|date due|payment due|payable by|pay by|maturity|"
                         "maturity date|net due date",
                         "fallig*|faellig*|*falligkeit|*faelligkeit|zahlbar bis|~zahlungsziel|"
                         "*falligkeitsdatum|*faelligkeitsdatum",
                         "echeance|date echeance|date limite paiement|~date limite|~echeant",
                         "vencimiento|fecha vencimiento|f vencimiento|vence|fecha vto|vto"}},
    [TL_LIST_VALUE_ON] = {"value_on",
                          {"value date|value on|valuation date|~settlement date",
                           "valuta|valutadatum|wertstellung|wertstellungsdatum|wertstellungstag",
                           "date valeur|valeur", "fecha valor|f valor|valor"}},
    [TL_LIST_AMOUNT] =
        {"amount",
         {"orig amount|orig amt|invoice amt|inv amt|amount|invoice amount|total|invoice "
          "total|total amount|gross|gross amount|original "
          "amount|amount due original|original amt|amount in local currency|amount in doc "
          "curr|amount in document currency|~sum|~value|~principal|~debt",
          "betrag|rechnungsbetrag|bruttobetrag|gesamtbetrag|summe|~brutto|~umsatz|~*betrag|"
          "~forderung",
          "montant|montant ttc|total ttc|montant operation|montant facture|~total|~ttc",
          "importe|total|importe total|importe factura|monto|~total factura"}},
    [TL_LIST_OPEN_AMOUNT] =
        {"open_amount",
         {"bal due|open bal|open amount|open balance|open|outstanding|amount "
          "outstanding|outstanding amount|"
          "outstanding balance|balance due|amount due|amount open|remaining|remaining amount|"
          "invoice amount due|amount remaining|remaining amt|amount due remaining|remaining "
          "balance|total due|due "
          "amount|amt due|open amt|unpaid amount|amount unpaid|invoice balance|residual|amount "
          "residual|"
          "unpaid|~due|~owing|~owed|~amount owed",
          "offen|offener betrag|offener posten|offener saldo|restbetrag|restforderung|rest|noch "
          "offen|~offen*",
          "solde du|reste payer|reste du|restant du|montant du|solde restant|~restant",
          "pendiente|importe pendiente|saldo pendiente|importe adeudado|pendiente cobro|adeudado|"
          "~resta"}},
    [TL_LIST_PAID_AMOUNT] =
        {"paid_amount",
         {"paid|invoice amount paid|amount paid|paid amount|paid to date|total paid|already "
          "paid|amount received|"
          "received|payments|payments received",
          "bezahlt|gezahlt|bereits bezahlt|bezahlter betrag|zahlungen|zahlungseingang",
          "regle|deja regle|montant regle|paye|montant paye|reglements",
          "pagado|cobrado|importe pagado|importe cobrado|pagos"}},
    [TL_LIST_BALANCE] =
        {"balance",
         {"balance|running balance|running bal|account balance|current bal|curr bal|cur bal|~bal",
          "saldo|kontostand|saldo nach buchung", "solde|solde compte",
          "saldo|saldo disponible|saldo cuenta"}},
    [TL_LIST_DEBIT] =
        {"debit",
         {"debit|debit amount|money out|paid out|withdrawal|withdrawals",
          "soll|betrag soll|sollbetrag|umsatz soll|ausgang|ausgabe|ausgaben|lastschrift",
          "debit|montant debit", "debe|cargo|cargos|adeudo"}},
    [TL_LIST_CREDIT] =
        {"credit",
         {"credit|credit amount|money in|paid in|deposit|deposits",
          "haben|betrag haben|habenbetrag|umsatz haben|eingang|einnahme|einnahmen|gutschrift",
          "credit|montant credit", "haber|abono|abonos|ingreso|ingresos"}},
    [TL_LIST_CURRENCY] =
        {"currency",
         {"currency|currency code|ccy|iso currency|local currency|document currency|~curr",
          "wahrung|waehrung|*wahrung|*waehrung|~whg|~wkz", "devise|monnaie|code devise",
          "moneda|divisa"}},
    [TL_LIST_TEXT] =
        {"text",
         {"description|memo|narrative|purpose|payment purpose|payment details|transaction "
          "details|remittance information|payment reference|~text|~details|~notes|~note|~comment|"
          "~particulars|~transaction description",
          "verwendungszweck|zweck|beschreibung|text|~buchungstext|~bemerkung|~betreff|~notiz",
          "libelle|libelle complet operation|designation|~motif|~description|~commentaire|"
          "~libelle*",
          "concepto|descripcion|~observaciones|~notas|~detalle"}},
    [TL_LIST_IBAN] = {"iban", {"iban|~account", "iban|kontonummer iban|~konto*", "iban", "iban"}},
    [TL_LIST_EMAIL] = {"email",
                       {"email|e mail|mail|email address|e mail address", "email|e mail|mail",
                        "email|e mail|courriel|mail|adresse mail",
                        "email|correo|correo electronico|e mail"}},
    [TL_LIST_PHONE] = {"phone",
                       {"phone|telephone|phone number|tel|mobile|cell|mobile phone",
                        "telefon|telefonnummer|tel|handy|mobil|rufnummer", "telephone|tel|portable",
                        "telefono|tel|movil"}},
    [TL_LIST_STREET] =
        {"street",
         {"address|street|address line 1|street address|address 1|street 1|~address line",
          "strasse|anschrift|adresse|strasse hausnummer|strase", "adresse|rue|~adresse 1",
          "direccion|calle|domicilio"}},
    [TL_LIST_POSTCODE] = {"postcode",
                          {"postcode|postal code|zip|zip code|zipcode|billing code|post code",
                           "plz|postleitzahl", "code postal|cp", "codigo postal|cp"}},
    [TL_LIST_CITY] = {"city",
                      {"city|town", "ort|stadt|wohnort", "ville|commune",
                       "ciudad|poblacion|localidad"}},
    [TL_LIST_STATE] = {"state",
                       {"state|state province|province|region", "bundesland", "", "provincia"}},
    [TL_LIST_REMINDED_ON] = {"reminded_on",
                             {"last reminder|last reminder date|last reminded|last dunning|last "
                              "dunning date|reminder date|reminded on|dunning date",
                              "letzte mahnung|mahndatum|datum letzte mahnung|gemahnt am",
                              "derniere relance|date derniere relance|date relance",
                              "ultimo aviso|fecha ultimo aviso|ultima reclamacion"}},
    [TL_LIST_REMINDER_LEVEL] =
        {"reminder_level",
         {"dunning level|reminder level|dunning stage|reminders|reminders sent|dunning block level",
          "mahnstufe|mahnebene|anzahl mahnungen|mahnungen", "niveau relance|relances|nb relances",
          "nivel reclamacion|nivel aviso|avisos|nivel recordatorio"}},
    [TL_LIST_KIND] = {"type",
                      {"type|transaction type|document type|doc type|trx type|txn type|invoice "
                       "type|entry type|~class|~kind|~source",
                       "belegart|art|typ", "type|type piece|nature", "tipo|tipo documento"}},
    [TL_LIST_STATUS] = {"status",
                        {"status|invoice status|~state", "status", "statut|etat", "estado"}},
    [TL_LIST_PAYMENT_STATUS] = {"payment_status",
                                {"payment status|payment state|paid status",
                                 "zahlungsstatus|zahlstatus", "statut paiement", "estado pago"}},
    [TL_LIST_CLEARED] = {"cleared",
                         {"clearing document|clearing date|clrng doc|paid|is paid|paid on|paid "
                          "at|date paid|paid date|cleared|closed",
                          "ausgleichsbeleg|ausgleichsdatum|ausgeglichen|bezahlt|bezahlt am",
                          "lettrage|paye", "pagado"}},
    [TL_LIST_SIDE] = {"side",
                      {"debit credit|debit credit ind|debit credit indicator|dr cr",
                       "s h|soll haben|soll haben kennzeichen|s h saldo", "sens", "debe haber"}},
    [TL_LIST_APPLIES_TO] = {"applies_to",
                            {"invoice reference|invoice ref|applies|applies doc no|applied|applied "
                             "invoice|apply|apply number",
                             "rechnungsbezug"}},
    [TL_LIST_LINE_AMOUNT] =
        {"line_amount",
         {"line amount|line total|item total|item amount|extended amount|extended price",
          "positionsbetrag", "montant ligne", "importe linea"}},
    [TL_LIST_LINE_DETAIL] = {"line_detail",
                             {"quantity|qty|item|item name|item code|product|product "
                              "service|sku|line|line no|unit price",
                              "menge|artikel", "quantite|article", "cantidad|articulo"}},
    [TL_LIST_AGE] = {"age",
                     {"past due|days past due|days overdue|days "
                      "late|overdue|aging|ageing|age|days|arrears after net due date",
                      "verzugstage|tage", "jours|retard", "dias"}},
    [TL_LIST_STREET_2] = {"street_2",
                          {"address line 2|address 2|street 2", "adresszusatz", "adresse 2",
                           "direccion 2"}},
    [TL_LIST_COUNTRY] = {"country", {"country|country code", "land", "pays", "pais"}}};

/* ---- bank files ---- */

static const struct tl_heading_rule bank[TL_BANK_ROLES] = {
    [TL_BANK_BOOKED_ON] =
        {.names = "booking date|book date|booked|date booked|posting date|post date|posted date|"
                  "date posted|posted|posted on|posting|completed date|entry date|as of date|"
                  "as of|process date|processed date|date processed|run date|buchungstag|"
                  "buchungsdatum|buchung|date comptable|date de comptabilisation|fecha contable|"
                  "f contable|boekdatum|boekingsdatum|date|datum|fecha|transaction date|"
                  "trans date|txn date|date operation|date de l operation|date d operation|"
                  "fecha operacion|fecha de operacion|f operacion|transactiedatum|"
                  "uitvoeringsdatum|date completed utc|date completed|created date utc",
         .hints = "date|datum|fecha",
         .hint_order = 3},
    [TL_BANK_VALUE_ON] =
        {.names = "value date|effective date|settlement date|valuta|valutadatum|wertstellung|"
                  "wert|date de valeur|date valeur|valeur|fecha valor|f valor|rentedatum",
         .last_names =
             "finished on|completed on|created utc|created|created on|created at|datetime"},
    [TL_BANK_AMOUNT] =
        {.names = "amount|net amount|net|transaction amount|amt|betrag|buchungsbetrag|umsatz|"
                  "netto|montant|importe|monto|bedrag|transactiebedrag|value",
         .last_names = "net total|target amount after fees",
         .hints = "amount|betrag|montant|importe|bedrag",
         .hint_order = 7},
    [TL_BANK_DEBIT] =
        {.names = "debit|debits|debit amount|amount debit|debit amt|dr|withdrawal|withdrawals|"
                  "withdrawal amount|withdrawal amt|money out|paid out|amount out|out|outflow|"
                  "soll|belastung|lastschrift|ausgang|ausgaben|cargo|cargos|debe|debito|retiros|"
                  "af|debet",
         .hints = "debit|debits|withdrawal|withdrawals|soll|belastung|cargo|cargos",
         .hint_order = 5},
    [TL_BANK_CREDIT] =
        {.names = "credit|credits|credit amount|amount credit|credit amt|cr|deposit|deposits|"
                  "deposit amount|deposit amt|money in|paid in|amount in|in|inflow|haben|"
                  "gutschrift|eingang|einnahmen|abono|abonos|haber|credito|depositos|bij",
         .hints = "credit|credits|deposit|deposits|haben|gutschrift|abono|abonos",
         .hint_order = 6},
    [TL_BANK_BALANCE] =
        {.names = "running balance|running bal|balance|ledger balance|saldo|saldo nach buchung|"
                  "kontostand|solde|saldo na mutatie|saldo na trn|eindsaldo|closing balance|bal",
         .hints = "balance|bal|saldo|solde|kontostand",
         .hint_order = 2},
    [TL_BANK_ORIGINAL] = {.names = "lastschrift ursprungsbetrag|gross|brutto"},
    [TL_BANK_CURRENCY] =
        {.names = "currency|currency code|ccy|cur|curr|account currency|wahrung|waehrung|"
                  "buchungswahrung|whrg|devise|monnaie|moneda|divisa|munt|muntsoort"},
    [TL_BANK_SIDE] =
        {.names = "debit credit|credit debit|credit or debit|debit or credit|dr cr|cr dr|d c|c d|"
                  "dc|credit debit indicator|debit credit indicator|direction|sign|soll haben|"
                  "soll haben kennzeichen|s h|sens|signo|debe haber|d h|af bij|bij af|"
                  "debet credit",
         .hints = "indicator|kennzeichen",
         .hint_order = 4},
    [TL_BANK_TYPE] =
        {.names = "type|transaction type|trans type|tran type|txn type|bai description|"
                  "buchungstext|umsatzart|vorgang|buchungsart|umsatztyp|transaktionstyp|typ|art|"
                  "type operation|type d operation|type de l operation|nature|tipo|"
                  "tipo de movimiento|tipo de operacion|mutatiesoort"},
    [TL_BANK_STATUS] = {.names = "status|transaction status|state|info|statut|etat|estado"},
    [TL_BANK_ACCOUNT] =
        {.names = "account number|account no|account id|acct no|account|auftragskonto|"
                  "iban auftragskonto|iban auftraggeberkonto|numero de compte|compte|"
                  "numero de cuenta|cuenta|rekening|rekeningnummer|iban bban|wallet iban"},
    [TL_BANK_PARTY] =
        {.names = "counterparty|counterparty name|counter party|payer payee|payee payer|"
                  "partner name|beguenstigter zahlungspflichtiger|"
                  "begunstigter zahlungspflichtiger|auftraggeber empfanger|"
                  "auftraggeber begunstigter|begunstigter auftraggeber|empfanger auftraggeber|"
                  "name zahlungsbeteiligter|contrepartie|nom de la contrepartie|tiers|"
                  "ordenante beneficiario|beneficiario ordenante|naam tegenpartij|"
                  "naam tegenrekening|tegenpartij|naam omschrijving|name|naam"},
    [TL_BANK_SENDER] =
        {.names = "payer|payer name|remitter|remitter name|sender|originator|from|auftraggeber|"
                  "zahlungspflichtige r|zahlungspflichtiger|emetteur|ordenante"},
    [TL_BANK_RECEIVER] =
        {.names = "payee name|beneficiary|zahlungsempfanger in|zahlungsempfanger|empfanger|"
                  "begunstigter|beneficiaire|beneficiario"},
    [TL_BANK_PARTY_ACCOUNT] =
        {.names = "counterparty account|counterparty iban|partner iban|iban zahlungsbeteiligter|"
                  "kontonummer iban|iban kontonummer|iban|kontonummer|tegenrekening|"
                  "tegenrekening iban bban|tegenrekeningnummer"},
    [TL_BANK_BANK_REF] =
        {.names = "bank reference|bank ref|bank reference number|transaction id|fitid|unique id|"
                  "transaktions id|transaktions nr|transaktionscode|bankreferenz"},
    [TL_BANK_OUR_REF] =
        {.names = "end to end id|endtoendid|end to end reference|kundenreferenz end to end|"
                  "kundenreferenz|transactiereferentie"},
    [TL_BANK_BATCH_REF] = {.names = "sammlerreferenz|batch id"},
    [TL_BANK_REFERENCE] =
        {.names = "payment reference|customer reference|customer ref|betalingskenmerk|reference|"
                  "ref|reference number|referenz|referencia|referentie"},
    [TL_BANK_CHECK] =
        {.names = "check number|check no|check|check or slip|cheque number|cheque no|cheque|"
                  "chq no|serial number|schecknummer|numero de cheque"},
    [TL_BANK_RETURN_CODE] = {.names = "return code|return reason code|reden retour"},
    [TL_BANK_TEXT] =
        {.names = "description|transaction description|label|details|transaction details|memo|"
                  "narrative|narration|particulars|text|payee|remarks|verwendungszweck|"
                  "beschreibung|libelle|libelle operation|communication|concepto|descripcion|"
                  "detalle|omschrijving|mededelingen",
         .hints = "description|memo|verwendungszweck|libelle|omschrijving|concepto|invoice|"
                  "reference|referencia",
         .hint_order = 8},
    [TL_BANK_IGNORED] =
        {.names = "account name|account type|bank name|bank id|sort code|routing number|"
                  "bezeichnung auftragskonto|bankname auftragskonto|tag|tags|labels|note|notes|"
                  "notiz|time|code|id|no|nr|row|line|amount tip|amount tax|refunded date utc|"
                  "dispute date utc|disputed amount|dispute amount",
         .hints = "notes|tags|emoji|address|category|subcategory|kategorie|unterkategorie|"
                  "categorie|categoria|bic|swift|blz|glaeubiger|glaubiger|mandatsreferenz|"
                  "original|foreign|oorspr|ursprungsbetrag|fee|fees|available|rate|koers|"
                  "disponible",
         .hint_order = 1},
    [TL_BANK_OF_INVOICES] = {
        .names = "due date|invoice date|open balance|open amount|amount due|balance due|"
                 "days past due|days overdue|amount outstanding|outstanding amount|"
                 "offener betrag|falligkeit|fallig am|rechnungsdatum|date d echeance|echeance|"
                 "vencimiento|fecha de vencimiento|vervaldatum"}};

static const struct tl_heading_rule bank_extras[TL_BANK_EXTRAS] = {
    [TL_BANK_FEE] =
        {.names = "fee|fees|fee amount|amount fee|total fee|total fees|processing fee|"
                  "processing fees|processor fee|transaction fee|transaction fees|stripe fee|"
                  "paypal fee|source fee amount|commission|gebuhr|gebuehr|gebuhren|gebuehren|"
                  "entgelt|frais|comision|comisiones|tarifa|kosten|transactiekosten"},
    [TL_BANK_FEE_CURRENCY] = {.names = "fee currency|source fee currency|converted currency"},
    [TL_BANK_GROSS] =
        {.names = "gross|gross amount|amount gross|total collected|brutto|bruttobetrag|brut|"
                  "montant brut|avant commission|bruto|importe bruto"},
    [TL_BANK_NET] = {.names =
                         "net|net amount|amount net|net total|netto|nettobetrag|montant net|neto|"
                         "importe neto"},
    [TL_BANK_REFUNDED] = {.names =
                              "amount refunded|refunded amount|refund amount|erstatteter betrag"},
    [TL_BANK_CAPTURED] = {.names = "captured"},
    [TL_BANK_DISPUTE] = {.names = "dispute status"},
    [TL_BANK_OUTCOME] = {.names =
                             "payment status|charge status|transaction state|transfer status|"
                             "settlement status|posting status|booking status|financial status|"
                             "zahlungsstatus|buchungsstatus|transaktionsstatus"},
    [TL_BANK_IMPACT] = {.names = "balance impact|auswirkung auf guthaben|impact sur le solde|"
                                 "repercusiones en el saldo|effect op saldo"},
    [TL_BANK_EVENT] = {.names = "event type|reporting category"}};

/* ---- remittance advice and payout reports ---- */

#define INVOICE_NAMES                                                                              \
    "invoice number|invoice no|invoice num|invoice nr|invoice|invoices|inv no|inv number|"         \
    "inv|invoice id|invoice ref|invoice reference|invoice paid|vendor invoice number|"             \
    "vendor invoice|supplier invoice number|supplier invoice|your invoice|"                        \
    "your invoice number|your document|bill number|bill no"
#define PAID_NAMES                                                                                 \
    "amount paid|paid amount|amt paid|paid amt|net paid|net amount paid|net payment|"              \
    "amount applied|applied amount|amount remitted|remitted amount|this payment|paid|"             \
    "payment amount|payment amt"

static const struct tl_heading_rule advice[TL_ADVICE_ROLES] = {
    [TL_ADVICE_PAYER] =
        {.names = "payer|payer name|remitter|remitter name|paid by|from|customer name|customer|"
                  "buyer|company"},
    [TL_ADVICE_REFERENCE] =
        {.names = "payment reference|payment ref|payment number|payment no|payment id|"
                  "check number|check no|check|cheque number|trace number|trace|ach reference|"
                  "ach trace|remittance number|reference number|reference|ref"},
    [TL_ADVICE_DAY] = {.names =
                           "payment date|date paid|paid on|pay date|check date|remittance date|"
                           "effective date|value date|date"},
    [TL_ADVICE_CURRENCY] = {.names = "currency|currency code|ccy|payment currency"},
    [TL_ADVICE_TOTAL] =
        {.names = "payment total|total payment|check amount|check total|total paid|payment amount"},
    [TL_ADVICE_INVOICE] = {.names = INVOICE_NAMES
                           "|document number|document no|document|doc number|doc no|"
                           "your reference|reference|ref|number"},
    [TL_ADVICE_PAID] = {.names = PAID_NAMES "|net amount|net amt|net|payment|pmt amt|amount|amt"},
    [TL_ADVICE_BILLED] =
        {.names = "invoice amount|invoice amt|inv amt|inv amount|invoice total|gross amount|"
                  "gross amt|gross|original amount|amount due"},
    [TL_ADVICE_DEDUCTED] =
        {.names = "discount|disc|disc amt|discount taken|discount amount|deduction|deductions|"
                  "deduction amount|cash discount"},
    [TL_ADVICE_REASON] = {.names = "deduction reason|reason|reason code|adjustment reason|"
                                   "comment|comments|remarks|note|notes"},
    [TL_ADVICE_SURELY_INVOICE] = {.names = INVOICE_NAMES},
    [TL_ADVICE_SURELY_PAID] = {.names = PAID_NAMES},
    [TL_ADVICE_STILL_OPEN] = {.names = "due date|open balance|amount due|balance due|open amount"}};

static const struct tl_heading_rule payout[TL_ADVICE_ROLES] = {
    [TL_ADVICE_PAYER] = {.names = "customer name"},
    [TL_ADVICE_REFERENCE] = {.names = "source id|balance transaction id"},
    [TL_ADVICE_DAY] =
        {.names = "automatic payout effective at|automatic payout effective at utc|available on|"
                  "available on utc"},
    [TL_ADVICE_CURRENCY] = {.names = "currency"},
    [TL_ADVICE_PAID] = {.names = "gross"},
    [TL_ADVICE_PAYOUT] = {.names = "automatic payout id"},
    [TL_ADVICE_FEE] = {.names = "fee"},
    [TL_ADVICE_NET] = {.names = "net"},
    [TL_ADVICE_CATEGORY] = {.names = "reporting category"},
    [TL_ADVICE_BALANCE_ID] = {.names = "balance transaction id"}};

/* ---- results of letters and calls ---- */

#define NOT_NOW "due|promise|promised|ptp|payment|birth|invoice|callback|next"
#define DAYS    "date|day|on|when|timestamp|datetime"
#define PROMISE "promise|promised|ptp"

static const struct tl_heading_rule results[TL_RESULT_ROLES] = {
    [TL_AT_REFERENCE] = {.key = "reference",
                         .some = "reference|ref",
                         .known = "reference|ref|our|your|letter|number|no"},
    [TL_AT_RESULT] = {.key = "result",
                      .some = "result|outcome|status|disposition|" TL_RETURNED_WORDS,
                      .never = DAYS "|time|at",
                      .known = "result|outcome|status|disposition|code|call|delivery"},
    [TL_AT_DATE] = {.key = "date",
                    .some = DAYS,
                    .never = NOT_NOW,
                    .known = DAYS "|" TL_SENDING_WORDS
                                  "|of|time|call|called|start|result|return|returned"},
    [TL_AT_TIME] = {.key = "time",
                    .some = "time|at",
                    .never = NOT_NOW "|date|talk|hold|wait|wrap|ring|handle|duration|zone",
                    .known = "time|at|of|call|called|start|started|local"},
    [TL_AT_PROMISE_AMOUNT] = {.key = "promised amount",
                              .some = PROMISE,
                              .also = "amount|amt",
                              .only = PROMISE "|to|pay|payment|amount|amt"},
    [TL_AT_PROMISE_DATE] = {.key = "promised date",
                            .some = PROMISE,
                            .also = "date|by|on|for",
                            .only = PROMISE "|to|pay|payment|date|by|on|for"}};

/* ---- answers of vendors that scrub accounts ---- */

static const struct tl_heading_rule scrub[] = {
    {.key = "reference",
     .names = "reference|ref|referenceid|referencenumber|clientref|clientreference|"
              "customerreference|clientid|recordid|uniqueid|inputid|key|clientkey"},
    {.key = "account",
     .names = "account|accountnumber|accountno|acct|acctno|acctnum|acctnumber|accountid"},
    {.key = "phone", .names = "phone|tn|phonenumber|telephone|telephonenumber"},
    {.key = "name", .names = "name|fullname|debtorname|consumername"},
    {.key = "last_name", .names = "lastname|surname|lname|last|debtorlastname"},
    {.key = "first_name", .names = "firstname|givenname|fname|first|debtorfirstname"},
    {.key = "ssn", .names = "ssn|socialsecuritynumber|debtorssn|ssnlast4|last4ssn|ssn4"},
    {.key = "match",
     .names = "match|matchcode|matchtype|matchlevel|matchscore|matchconfidence|confidence|"
              "score"},
    {.key = "deceased",
     .names = "deceased|deceasedflag|deceasedindicator|deceasedind|deceasedhit|isdeceased"},
    {.key = "date_of_death", .names = "dateofdeath|dod|deathdate|deceaseddate|deceaseddod"},
    {.key = "bankrupt",
     .names = "bankrupt|bankruptcy|bankruptcyflag|bankruptcyindicator|bankruptcyhit|bkflag|"
              "bkhit"},
    {.key = "chapter", .names = "chapter|bkchapter|bankruptcychapter|currentchapter"},
    {.key = "date_filed",
     .names = "datefiled|filedate|fileddate|filingdate|petitiondate|bkfiledate|bkfilingdate|"
              "bankruptcyfilingdate"},
    {.key = "disposition",
     .names = "disposition|dispositioncode|dispcode|casestatus|bkstatus|bankruptcystatus|"
              "bkdisposition"},
    {.key = "status", .names = "status|statuscode"},
    {.key = "date_discharged", .names = "datedischarged|dischargedate|dischargeddate"},
    {.key = "date_dismissed", .names = "datedismissed|dismissaldate|dismisseddate|dismissdate"},
    {.key = "date_closed", .names = "dateclosed|closeddate|closedate"},
    {.key = "case_number",
     .names = "casenumber|caseno|bkcasenumber|bankruptcycasenumber|docketnumber"},
    {.key = "move_code",
     .names = "movecode|returncode|ncoareturncode|ncoalinkreturncode|ncoacode|coacode|"
              "movereturncode|nixiecode"},
    {.key = "move_date", .names = "movedate|moveeffectivedate|ncoamovedate|coamovedate"},
    {.key = "new_street",
     .names = "newstreet|newaddress|newaddress1|newaddressline1|coaaddress|coaaddress1|"
              "ncoaaddress|ncoaaddress1|forwardingaddress|updatedaddress"},
    {.key = "new_street2",
     .names = "newstreet2|newaddress2|newaddressline2|newsuite|coaaddress2|ncoaaddress2"},
    {.key = "new_city", .names = "newcity|coacity|ncoacity|forwardingcity|updatedcity"},
    {.key = "new_state", .names = "newstate|coastate|ncoastate|forwardingstate|updatedstate"},
    {.key = "new_zip",
     .names = "newzip|newzipcode|newzip5|newpostalcode|coazip|ncoazip|forwardingzip|"
              "updatedzip"},
    {.key = "street", .names = "street|address|address1|addressline1|streetaddress|oldaddress"},
    {.key = "street2", .names = "street2|address2|addressline2|suite"},
    {.key = "city", .names = "city|oldcity"},
    {.key = "state", .names = "state|st|oldstate"},
    {.key = "zip", .names = "zip|zipcode|zip5|postalcode|oldzip"},
    {.key = "date", .names = "date|consentdate|dateofconsent|querydate|dateprovided"},
    {.key = "reassigned",
     .names = "reassigned|disconnected|isreassigned|reassignedflag|rndresult|rndresponse"}};

static_assert(TL_COUNT(scrub) == TL_SCRUB_ROLES);

/* ---- past invoices ---- */

static const struct tl_heading_rule past_invoices[TL_PAST_ROLES] = {
    [TL_PAST_ISSUED] = {.key = "issued", .names = "issued|invoicedate|issuedate"},
    [TL_PAST_DUE] = {.key = "due", .names = "due|duedate"},
    [TL_PAST_PAID] = {.key = "paid", .names = "paid|paiddate|datepaid|paymentdate"},
    [TL_PAST_AMOUNT] = {.key = "amount", .names = "amount|invoiceamount|total"},
    [TL_PAST_CUSTOMER] = {.key = "customer",
                          .names = "customer|customernumber|customerno|customerid|customername"},
    [TL_PAST_CURRENCY] = {.key = "currency", .names = "currency"}};

/* ---- the payments that an agency received ---- */

static const struct tl_heading_rule payments[TL_PAID_ROLES] = {
    [TL_PAID_DATE] = {.key = "date",
                      .some = "date|on",
                      .only = "date|on|paid|payment|pay|received|posted|transaction"},
    [TL_PAID_AMOUNT] = {.key = "amount",
                        .some = "amount|amt|collected|paid",
                        .only = "amount|amt|collected|paid|payment|gross|usd"},
    [TL_PAID_KIND] = {.key = "payment or reversal",
                      .some = "type|kind",
                      .only = "type|kind|transaction|entry"},
    [TL_PAID_METHOD] = {.key = "method",
                        .some = "method|tender",
                        .only = "method|tender|payment|pay"},
    [TL_PAID_REFERENCE] =
        {.key = "reference",
         .some = "reference|ref|check|receipt|payment|transaction|confirmation",
         .only = "reference|ref|check|receipt|payment|transaction|confirmation|id|number|no"},
    [TL_PAID_ACCOUNT] = {.key = "account number",
                         .some = "account|acct|number|case|invoice",
                         .only = "account|acct|number|no|num|id|case|invoice|client|creditor"},
    [TL_PAID_CURRENCY] = {.key = "currency", .some = "currency", .only = "currency|code"}};

const struct tl_heading_rules tl_heading_rules[TL_HEADING_KINDS] = {
    [TL_OF_BANK] = {.rule = bank, .count = TL_BANK_ROLES},
    [TL_OF_BANK_EXTRAS] = {.rule = bank_extras, .count = TL_BANK_EXTRAS, .unranked = true},
    [TL_OF_ADVICE] = {.rule = advice, .count = TL_ADVICE_ROLES, .shared = true},
    [TL_OF_PAYOUT] = {.rule = payout, .count = TL_ADVICE_ROLES, .shared = true},
    [TL_OF_RESULTS] = {.rule = results, .count = TL_RESULT_ROLES, .shared = true},
    [TL_OF_SCRUB] = {.rule = scrub, .count = TL_SCRUB_ROLES, .joined = true, .unranked = true},
    [TL_OF_PAST_INVOICES] = {.rule = past_invoices, .count = TL_PAST_ROLES, .joined = true},
    [TL_OF_PAYMENTS] = {.rule = payments, .count = TL_PAID_ROLES}};
