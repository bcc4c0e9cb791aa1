# Prometheus alert rules for one member: see docs/operate/monitor.md.
groups:
  - name: tallystick
    rules:
      - alert: TallyServerDown
        expr: up{job="tallystick"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "tally serve does not answer."}
      # The window is on tally_healthy, so that a change of the cause does not start it again.
      - alert: TallyCannotRecord
        expr: tally_health_info{cause!="healthy"} and ignoring (cause) max_over_time(tally_healthy[2m]) == 0
        labels: {severity: critical}
        annotations: {summary: "The node cannot record entries: {{ $labels.cause }}. Run tally status."}
      - alert: TallyDamageAlarm
        expr: tally_damage_alarm == 1
        labels: {severity: critical}
        annotations: {summary: "The node has damage that it cannot repair. Run tally status."}
      - alert: TallyMemberNotVoting
        expr: tally_member_voting == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.member }} does not vote. Run tally members."}
      - alert: TallyDiskLow
        expr: tally_disk_free_bytes < 2 * 1024^3
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The {{ $labels.disk }} disk has less than 2 GiB free."}
      - alert: TallyRecordsDown
        expr: tally_records_up == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The member's records cannot be read."}
      - alert: TallyReportingDatabaseDown
        expr: tally_reporting_db_up == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The reporting database cannot be read."}
      - alert: TallyBackupOld
        expr: time() - tally_backup_timestamp_seconds > 2 * 86400
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "There is no backup from the last two days."}
      - alert: TallyRoutineStopped
        expr: tally_routine_running == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The daily routine is not running."}
      - alert: TallyRoutineTaskFailed
        expr: tally_routine_task_state == 2
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The routine's task {{ $labels.task }} has failed. Run tally status."}
      - alert: TallyMessagesHeld
        expr: tally_sender_held == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Messages to debtors are held. Run tally send status."}
      - alert: TallyMessagesUnclear
        expr: tally_sender_unclear_messages > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A message may or may not have left. Run tally send status."}
      - alert: TallyBankInboxOld
        expr: time() - tally_bank_inbox_oldest_timestamp_seconds > 7 * 86400
        labels: {severity: warning}
        annotations: {summary: "A bank entry has waited for a week. Run tally bank inbox."}
      - alert: TallyWebhookStopped
        expr: tally_webhook_stopped == 1
        labels: {severity: critical}
        annotations: {summary: "The webhook {{ $labels.webhook }} is stopped. Run tally webhook list."}
      - alert: TallyWebhookFailing
        expr: tally_webhook_failing == 1 unless tally_webhook_stopped == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The webhook {{ $labels.webhook }} keeps failing. Run tally webhook list."}
      - alert: TallyWebhookBehind
        expr: tally_webhook_lag_seconds > 3600
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The webhook {{ $labels.webhook }} is more than an hour behind."}
      - alert: TallyServerErrors
        expr: sum without (route, method, status) (rate(tally_http_requests_total{status=~"5..", route!="/readyz"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The API answers requests with errors of its own."}
