# Policies as people write them: YAML in, the contract's plain value out.
tl_room(tl_policy_yaml
    SOURCES law_yaml.c policy_yaml.c read_clause.c read_commission.c read_law.c read_rule.c read_words.c
    HEADERS include/tl/law_yaml.h include/tl/policy_yaml.h
    LINK tl_contracts tl_host)
