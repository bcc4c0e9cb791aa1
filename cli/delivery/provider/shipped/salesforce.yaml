# Salesforce's accounts.  Name this file under `crm` in the settings, as docs/reference/connectors.md shows.
login: client_credentials
token_url: /services/oauth2/token

errors:
  code: 0.errorCode

crm:
  accounts:
    url: /services/data/v62.0/query?q=SELECT+Id,AccountNumber,Billing_Email__c,Phone+FROM+Account+WHERE+AccountNumber!%3Dnull
    list: records
    next: nextRecordsUrl
    id: Id
    customer: AccountNumber
    email: Billing_Email__c
    phone: Phone
  update:
    method: PATCH
    url: /services/data/v62.0/sobjects/Account/{id}
    empty_is_null: true
    json:
      Balance__c: "{balance}"
      Past_Due__c: "{past_due}"
      Balance_Currency__c: "{currency}"
      Promised_By__c: "{promise}"
      Collections_Link__c: "{link}"
