# An agency's placed accounts, for `tally metro2 export` (docs/reference/metro2.md).
# Numbers and names here are made up; a furnisher has its own from each bureau.
reporter: agency-a
header:
  EquifaxProgramIdentifier: EFX0000002
  ReporterName: Example agency
  ReporterAddress: 2 Ledger Plaza Houston TX 77002
account:
  IdentificationNumber: AGCY00001
  PortfolioType: O
  AccountType: "48"
  ECOACode: "1"
  CountryCode: US
# A collector names the original creditor on every tradeline.
segments:
  K1: {OriginalCreditorName: Example creditor, CreditorClassification: 1}
  J1: {ECOACode: "2"}

# Who it is comes from the vault (--vault): a Metro 2 field, and the field of a
# person's data that fills it.  J1 only where there is a joint debtor.
vault:
  base:
    Surname: surname
    FirstName: first_name
    MiddleName: middle_name
    SocialSecurityNumber: ssn
    DateBirth: born
    TelephoneNumber: phone
    FirstLineAddress: street
    City: city
    State: state
    ZipCode: zip
  J1: {Surname: joint_surname, FirstName: joint_first_name, DateBirth: joint_born}
