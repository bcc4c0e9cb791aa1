# A creditor's own accounts, for `tally metro2 export` (docs/reference/metro2.md).
# Numbers and names here are made up; a furnisher has its own from each bureau.
reporter: creditor # member of the ledger
report: eligible   # what the rules say may be furnished; `all`: current accounts too

# Fields of the header, by their names.
header:
  EquifaxProgramIdentifier: EFX0000001
  ExperianProgramIdentifier: EXP01
  TransUnionProgramIdentifier: TUC0000001
  ReporterName: Example creditor
  ReporterAddress: 1 Ledger Plaza Houston TX 77002
  ReporterTelephoneNumber: 5125550000

# Fields every base segment gets; rows of the side file go over them.
account:
  IdentificationNumber: CRED00001
  PortfolioType: I
  AccountType: "01"
  TermsDuration: "001"
  InterestTypeIndicator: F
  ECOACode: "1"
  CountryCode: US
segments:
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

# What members are called when a debt is sold to them (K2).
names: {}
