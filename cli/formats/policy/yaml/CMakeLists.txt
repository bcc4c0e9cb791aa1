# Policies as people write them: YAML in, the contract's plain value out.
tl_room(tl_policy_yaml
    SOURCES law_yaml.c policy_yaml.c read_clause.c read_commission.c read_law.c read_rule.c read_words.c
            read_menu.c read_schedule.c schedule_rules.c
    HEADERS include/tl/law_yaml.h include/tl/policy_yaml.h
    LINK tl_contracts tl_host)
# The reader carries the shipped policies that a schedule starts from, or whose law a policy inherits.
foreach(policy IN ITEMS us-commercial us-consumer uk-eu-unreviewed fines-strict)
    string(MAKE_C_IDENTIFIER ${policy} name)
    set(base ${CMAKE_SOURCE_DIR}/docs/examples/policies/${policy}.yaml)
    set(out ${CMAKE_CURRENT_BINARY_DIR}/${name}.embedded.c)
    add_custom_command(OUTPUT ${out}
        COMMAND ${CMAKE_COMMAND} -DIN=${base} -DNAME=tl_shipped_${name} -DOUT=${out}
                -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
        DEPENDS ${base} ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake VERBATIM)
    target_sources(tl_policy_yaml PRIVATE ${out})
endforeach()
target_include_directories(tl_policy_yaml PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
