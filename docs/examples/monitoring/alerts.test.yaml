# promtool test rules alerts.test.yaml
# Each alert is silent while all is well, and fires after the trouble that begins in minute 5.
rule_files: [alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="tallystick"}', values: 1x4 0x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyServerDown}
      - eval_time: 30m
        alertname: TallyServerDown
        exp_alerts:
          - exp_labels: {severity: critical, job: tallystick}
            exp_annotations: {summary: "tally serve does not answer."}
  - interval: 1m
    input_series:
      - {series: 'tally_healthy', values: 1x4 0x40}
      - {series: 'tally_health_info{cause="healthy"}', values: 1x4 stale}
      - {series: 'tally_health_info{cause="down"}', values: _x5 1x23 stale}
      - {series: 'tally_health_info{cause="no_quorum"}', values: _x29 1x15}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyCannotRecord}
      - {eval_time: 5m, alertname: TallyCannotRecord}
      - eval_time: 29m
        alertname: TallyCannotRecord
        exp_alerts:
          - exp_labels: {severity: critical, cause: no_quorum}
            exp_annotations: {summary: "The node cannot record entries: no_quorum. Run tally status."}
  - interval: 1m
    input_series:
      - {series: 'tally_damage_alarm', values: 0x4 1x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyDamageAlarm}
      - eval_time: 30m
        alertname: TallyDamageAlarm
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The node has damage that it cannot repair. Run tally status."}
  - interval: 1m
    input_series:
      - {series: 'tally_member_voting{member="agency"}', values: 1x4 0x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyMemberNotVoting}
      - eval_time: 30m
        alertname: TallyMemberNotVoting
        exp_alerts:
          - exp_labels: {severity: warning, member: agency}
            exp_annotations: {summary: "agency does not vote. Run tally members."}
  - interval: 1m
    input_series:
      - {series: 'tally_disk_free_bytes{disk="ledger"}', values: 3e9x4 2e9x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyDiskLow}
      - eval_time: 30m
        alertname: TallyDiskLow
        exp_alerts:
          - exp_labels: {severity: warning, disk: ledger}
            exp_annotations: {summary: "The ledger disk has less than 2 GiB free."}
  - interval: 1m
    input_series:
      - {series: 'tally_records_up', values: 1x4 0x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyRecordsDown}
      - eval_time: 30m
        alertname: TallyRecordsDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The member's records cannot be read."}
  - interval: 1m
    input_series:
      - {series: 'tally_reporting_db_up', values: 1x4 0x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyReportingDatabaseDown}
      - eval_time: 30m
        alertname: TallyReportingDatabaseDown
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The reporting database cannot be read."}
  - interval: 1m
    input_series:
      - {series: 'tally_backup_timestamp_seconds', values: -172500x45}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyBackupOld}
      - eval_time: 30m
        alertname: TallyBackupOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "There is no backup from the last two days."}
  - interval: 1m
    input_series:
      - {series: 'tally_routine_running', values: 1x4 0x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyRoutineStopped}
      - eval_time: 30m
        alertname: TallyRoutineStopped
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The daily routine is not running."}
  - interval: 1m
    input_series:
      - {series: 'tally_routine_task_state{task="backup"}', values: 1x4 2x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyRoutineTaskFailed}
      - eval_time: 30m
        alertname: TallyRoutineTaskFailed
        exp_alerts:
          - exp_labels: {severity: warning, task: backup}
            exp_annotations: {summary: "The routine's task backup has failed. Run tally status."}
  - interval: 1m
    input_series:
      - {series: 'tally_sender_held', values: 0x4 1x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyMessagesHeld}
      - eval_time: 30m
        alertname: TallyMessagesHeld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Messages to debtors are held. Run tally send status."}
  - interval: 1m
    input_series:
      - {series: 'tally_sender_unclear_messages', values: 0x4 1x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyMessagesUnclear}
      - eval_time: 30m
        alertname: TallyMessagesUnclear
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A message may or may not have left. Run tally send status."}
  - interval: 1m
    input_series:
      - {series: 'tally_bank_inbox_oldest_timestamp_seconds', values: -604500x45}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyBankInboxOld}
      - eval_time: 30m
        alertname: TallyBankInboxOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A bank entry has waited for a week. Run tally bank inbox."}
  - interval: 1m
    input_series:
      - {series: 'tally_webhook_stopped{webhook="billing"}', values: 0x4 1x40}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyWebhookStopped}
      - eval_time: 30m
        alertname: TallyWebhookStopped
        exp_alerts:
          - exp_labels: {severity: critical, webhook: billing}
            exp_annotations: {summary: "The webhook billing is stopped. Run tally webhook list."}
  - interval: 1m
    input_series:
      - {series: 'tally_webhook_failing{webhook="billing"}', values: 0x4 1x40}
      - {series: 'tally_webhook_failing{webhook="crm"}', values: 1x45}
      - {series: 'tally_webhook_stopped{webhook="crm"}', values: 1x45}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyWebhookFailing}
      - eval_time: 30m
        alertname: TallyWebhookFailing
        exp_alerts:
          - exp_labels: {severity: warning, webhook: billing}
            exp_annotations: {summary: "The webhook billing keeps failing. Run tally webhook list."}
  - interval: 1m
    input_series:
      - {series: 'tally_webhook_lag_seconds{webhook="billing"}', values: 3300+60x45}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyWebhookBehind}
      - eval_time: 30m
        alertname: TallyWebhookBehind
        exp_alerts:
          - exp_labels: {severity: warning, webhook: billing}
            exp_annotations: {summary: "The webhook billing is more than an hour behind."}
  - interval: 1m
    input_series:
      - {series: 'tally_http_requests_total{route="/v1/events", method="GET", status="503"}', values: 0x4 60+60x40}
      - {series: 'tally_http_requests_total{route="/readyz", method="GET", status="503"}', values: 0+600x45}
    alert_rule_test:
      - {eval_time: 4m, alertname: TallyServerErrors}
      - eval_time: 30m
        alertname: TallyServerErrors
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The API answers requests with errors of its own."}
