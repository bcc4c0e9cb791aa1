# HubSpot's companies.  Name this file under `crm` in the settings, as docs/reference/connectors.md shows.
login: bearer

errors:
  code: category

crm:
  accounts:
    url: /crm/objects/2026-03/companies?limit=100&properties=customer_number,billing_email,phone
    list: results
    next: paging.next.after
    next_url: /crm/objects/2026-03/companies?limit=100&properties=customer_number,billing_email,phone&after={next}
    id: id
    customer: properties.customer_number
    email: properties.billing_email
    phone: properties.phone
  update:
    method: PATCH
    url: /crm/objects/2026-03/companies/{id}
    json:
      properties:
        balance: "{balance}"
        past_due: "{past_due}"
        balance_currency: "{currency}"
        promised_by: "{promise}"
        collections_link: "{link}"
