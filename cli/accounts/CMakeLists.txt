# Debts, people and plans.
tl_module(accounts USES reports
    HEADERS actions agency case_list case_names cases consumer customers engagements feed offers originator query search)
