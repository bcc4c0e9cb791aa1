# Whom to contact, what to say, and what came back.
tl_module(outreach USES accounts
    HEADERS asks branding calls debtor dry_run experiments funnel intents mail_positions member_names messages outbox papers recipient requests
        schedules settings state_tables states worklist
    PRIVATE_LINK tl_pictures)
tl_embed_folder(tl_outreach intents/tables intents/grammar.h tl_grammar_table tl_grammar_tables)
tl_embed_folder(tl_outreach intents/talk intents/talk_phrases.h tl_grammar_table tl_talk_phrases)
tl_embed_folder(tl_outreach intents/business_tables intents/business_clauses.h tl_grammar_table tl_business_table_files)
tl_embed_folder(tl_outreach intents/dictionary intents/real_words.h tl_grammar_table tl_real_word_files)
tl_embed_folder(tl_outreach intents/weights intents/classifier.h tl_grammar_table tl_classifier_weights)
tl_embed_folder(tl_outreach wording/templates wording/files.h tl_shipped_file tl_shipped_templates)
tl_embed_folder(tl_outreach ../member/law/wording pipeline/state_table.h tl_shipped_file
    tl_shipped_state_wording)
