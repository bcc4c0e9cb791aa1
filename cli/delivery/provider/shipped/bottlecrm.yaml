# BottleCRM's accounts.  Name this file under `crm` in the settings, as docs/reference/connectors.md shows.
login: bearer

errors:
  code: code

crm:
  accounts:
    url: /api/accounts/?limit=100
    list: active_accounts.open_accounts
    next_url: /api/accounts/?limit=100&offset={next}
    id: id
    customer: custom_fields.customer_number
    email: email
    phone: phone
  update:
    method: PATCH
    url: /api/accounts/{id}/
    json:
      custom_fields:
        balance: "{balance}"
        past_due: "{past_due}"
        balance_currency: "{currency}"
        promised_by: "{promise}"
        collections_link: "{link}"
