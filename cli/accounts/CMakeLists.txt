# Debts, people and plans.
tl_module(accounts USES reports
    HEADERS actions addresses agency campaigns case_list case_names cases consumer customer_records customers engagements erasure fact_answers feed invoice_details offers originator person_questions query sales search suits write_off)
