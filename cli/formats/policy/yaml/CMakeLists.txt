# Policies as people write them: YAML in, the contract's plain value out.
tl_room(tl_policy_yaml
    SOURCES law_yaml.c policy_yaml.c read_clause.c read_commission.c read_law.c read_rule.c read_words.c
            read_menu.c read_schedule.c schedule_rules.c
    HEADERS include/tl/law_yaml.h include/tl/policy_yaml.h
    LINK tl_contracts tl_host)
# A schedule is a shipped policy with other days and amounts, so the reader carries both.
foreach(debts IN ITEMS commercial consumer)
    set(base ${CMAKE_SOURCE_DIR}/docs/examples/policies/us-${debts}.yaml)
    set(out ${CMAKE_CURRENT_BINARY_DIR}/${debts}.embedded.c)
    add_custom_command(OUTPUT ${out}
        COMMAND ${CMAKE_COMMAND} -DIN=${base} -DNAME=tl_schedule_base_${debts} -DOUT=${out}
                -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
        DEPENDS ${base} ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake VERBATIM)
    target_sources(tl_policy_yaml PRIVATE ${out})
endforeach()
target_include_directories(tl_policy_yaml PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
