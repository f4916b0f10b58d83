# Problems that the platform reports and that an operator must solve.
groups:
  - name: dao-votes
    rules:
      - alert: DaoTallyHeld
        expr: increase(dao_tally_counter_mismatches_total[1h]) > 0
        labels:
          severity: page
        annotations:
          summary: A recount differs from the counters; a result is held back
          description: "On {{ $labels.instance }}, the ballots of a vote do not match its counters. The result is not published."
          runbook: docs/runbooks/tally-held.md
      - alert: DaoLogBehind
        expr: max(dao_log_oldest_age_seconds) > 30
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: Ballots wait for their place in the public log
          description: "The oldest entry has been waiting for {{ $value | humanizeDuration }}."
          runbook: docs/runbooks/public-log.md
      - alert: DaoWitnessFails
        expr: max(dao_log_witnesses_failing) > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: A witness does not cosign the public log
          description: "{{ $value }} witnesses do not cosign. The log of voting-service says why."
          runbook: docs/runbooks/public-log.md
      - alert: DaoSecretVoteStuck
        expr: sum(increase(dao_secret_closing_failures_total[5m])) > 0
        for: 10m
        labels:
          severity: page
        annotations:
          summary: A secret vote gets no result
          description: Adding up or decrypting it fails again and again. The log of voting-service says why.
          runbook: docs/runbooks/secret-votes.md
      - alert: DaoVotesTurnedAway
        expr: sum(rate(dao_ballots_total{outcome=~"overloaded|unavailable"}[5m])) > 0
        for: 2m
        labels:
          severity: page
        annotations:
          summary: Votes are refused
          description: "{{ $value | humanize }} ballots per second are refused with 503, because the queue is full or the primary is down."
          runbook: docs/runbooks/overload.md
      - alert: DaoVotesFail
        expr: sum(increase(dao_ballots_total{outcome="failed"}[15m])) > 0
        labels:
          severity: ticket
        annotations:
          summary: Ballots could not be written
          description: "{{ $value | humanize }} ballots failed in the last 15 minutes. The log contains the stack traces."
          runbook: docs/runbooks/errors.md
      - alert: DaoLiveVotesLate
        expr: |
          1 - sum(rate(dao_streams_delay_seconds_bucket{le="2.0"}[10m])) / sum(rate(dao_streams_delay_seconds_count[10m])) > 0.05
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: People who watch a vote see ballots late
          description: "{{ $value | humanizePercentage }} of the live updates of the last ten minutes came more than 2 s after the ballot."
          runbook: docs/runbooks/slow-answers.md
      - alert: DaoLiveVotesTurnedAway
        expr: sum(increase(dao_streams_refused_total{reason="instance_full"}[5m])) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Too many people watch votes live
          description: "{{ $value | humanize }} live streams were refused in the last five minutes, because the instances are full."
          runbook: docs/runbooks/overload.md
      - alert: DaoProposalStartsLate
        expr: max(dao_proposals_scheduler_lag_seconds) > 60
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Proposals start late
          description: "The oldest due proposal should have started {{ $value | humanizeDuration }} ago."
          runbook: docs/runbooks/kafka-down.md
      - alert: DaoExecutionFaltered
        expr: sum(increase(dao_proposals_total{transition="faltered"}[1h])) > 0
        labels:
          severity: ticket
        annotations:
          summary: The actions of a decision failed
          description: "{{ $value | humanize }} proposals stopped at a failed action in the last hour. Retry the actions before they expire."
          runbook: docs/runbooks/execution-faltered.md
      - alert: DaoElectorateFails
        expr: increase(dao_electorates_total{outcome="failed"}[15m]) > 3
        labels:
          severity: ticket
        annotations:
          summary: Freezing an electorate fails
          description: "{{ $labels.instance }} failed {{ $value | humanize }} times in the last 15 minutes. Voting cannot start."
          runbook: docs/runbooks/primary-down.md

  - name: dao-chains
    rules:
      - alert: DaoChainUnreachable
        # Some calls fail in every scan, so only the lack of any success counts.
        expr: |
          sum by (chain) (increase(dao_chain_calls_seconds_count{outcome="failed"}[5m])) > 0
          unless sum by (chain) (increase(dao_chain_calls_seconds_count{outcome="ok"}[5m])) > 0
        for: 10m
        labels:
          severity: page
        annotations:
          summary: No node of a chain answers
          description: "All calls to chain {{ $labels.chain }} fail. Its votes cannot open, and contract wallets cannot vote."
          runbook: docs/runbooks/chain-nodes.md
      - alert: DaoTokenReadingStalls
        expr: sum by (chain, kind, outcome) (increase(dao_token_readings_total{outcome=~"failed|throttled"}[10m])) > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: Reading the holders of a token stalls
          description: "On chain {{ $labels.chain }}, a {{ $labels.kind }} reading keeps ending as {{ $labels.outcome }}."
          runbook: docs/runbooks/chain-nodes.md
      - alert: DaoTokenVoteCanceled
        expr: sum(increase(dao_electorates_total{outcome="canceled"}[30m])) > 0
        labels:
          severity: ticket
        annotations:
          summary: A token vote was canceled before it opened
          description: Its holders could not be read in time, or are too many.
          runbook: docs/runbooks/chain-nodes.md

  - name: dao-events
    rules:
      - alert: DaoOutboxWaits
        expr: application:dao_outbox_oldest_age_seconds:max > 30
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: Events wait in the outbox
          description: "The oldest event of {{ $labels.application }} has been waiting for {{ $value | humanizeDuration }}."
          runbook: docs/runbooks/kafka-down.md
      - alert: DaoOutboxWaits
        expr: application:dao_outbox_oldest_age_seconds:max > 300
        for: 2m
        labels:
          severity: page
        annotations:
          summary: Events wait in the outbox
          description: "The oldest event of {{ $labels.application }} has been waiting for {{ $value | humanizeDuration }}."
          runbook: docs/runbooks/kafka-down.md
      - alert: DaoConsumerLags
        expr: application_client:kafka_consumer_records_lag:max > 1000
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: A consumer is behind
          description: "{{ $labels.client_id }} of {{ $labels.application }} is {{ $value | humanize }} events behind."
          runbook: docs/runbooks/consumer-lag.md
      - alert: DaoConsumerLags
        expr: application_client:kafka_consumer_records_lag:max > 20000
        for: 5m
        labels:
          severity: page
        annotations:
          summary: A consumer is behind
          description: "{{ $labels.client_id }} of {{ $labels.application }} is {{ $value | humanize }} events behind."
          runbook: docs/runbooks/consumer-lag.md
      - alert: DaoDeadLetters
        expr: increase(dao_events_dead_total[15m]) > 0
        labels:
          severity: ticket
        annotations:
          summary: An event could not be applied
          description: "{{ $value | humanize }} events of {{ $labels.topic }} went to the dead letters of {{ $labels.application }}."
          runbook: docs/runbooks/kafka-down.md

  - name: dao-mail
    rules:
      # By the share of time, because a provider that throttles lets single mails through.
      - alert: DaoMailPaused
        expr: max(avg_over_time(dao_mail_paused[10m])) > 0.8
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: All mail is paused
          description: The SMTP server is unreachable, or refuses the account or the sender. Mails wait; the log of notification-service has the reply.
          runbook: docs/runbooks/mail-not-sent.md

      - alert: DaoMailWaits
        expr: max(dao_mail_waiting) > 0 unless sum(increase(dao_mail_total{outcome="SENT"}[30m])) > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: No mail is sent
          description: "{{ $value | humanize }} mails wait, and none was sent in the last 30 minutes. People cannot confirm an address or reset a password."
          runbook: docs/runbooks/mail-not-sent.md

  - name: dao-files
    rules:
      - alert: DaoUploadsFail
        expr: |
          sum(increase(http_server_requests_seconds_count{application="gateway", method=~"POST|PATCH", uri=~"/api/v1/uploads(/[*])?", outcome="SERVER_ERROR", status!="507"}[15m]))
            / sum(increase(http_server_requests_seconds_count{application="gateway", method=~"POST|PATCH", uri=~"/api/v1/uploads(/[*])?"}[15m])) > 0.05
          and
          sum(increase(http_server_requests_seconds_count{application="gateway", method=~"POST|PATCH", uri=~"/api/v1/uploads(/[*])?", outcome="SERVER_ERROR", status!="507"}[15m])) > 3
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Pictures and files cannot be uploaded
          description: "{{ $value | humanizePercentage }} of the uploads of the last 15 minutes failed. Votes are not affected."
          runbook: docs/runbooks/uploads-fail.md
      - alert: DaoFileStorageFull
        # A series begins with its first value. So increase() would miss the first refused upload.
        expr: |
          sum(http_server_requests_seconds_count{application="gateway", status="507"})
            - (sum(http_server_requests_seconds_count{application="gateway", status="507"} offset 1h) or vector(0)) > 0
        labels:
          severity: ticket
        annotations:
          summary: The storage for files is full
          description: "{{ $value | humanize }} uploads were refused in the last hour, because there is no space left for files."
          runbook: docs/runbooks/file-storage-full.md
      - alert: DaoDecodersLost
        expr: sum by (instance) (increase(dao_media_decoders_lost_total[15m])) > 5
        labels:
          severity: ticket
        annotations:
          summary: Processes that read pictures are lost again and again
          description: "{{ $labels.instance }} lost {{ $value | humanize }} of them in the last 15 minutes. It starts new ones, but uploads take longer or fail."
          runbook: docs/runbooks/decoders-lost.md

  - name: dao-data
    rules:
      - alert: DaoReplicaLags
        expr: max by (application) (dao_replica_lag_seconds) > 2
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: A replica lags behind
          description: "The replica of {{ $labels.application }} is {{ $value | humanizeDuration }} behind and not used. All reads go to the primary."
          runbook: docs/runbooks/replica-lag.md
      - alert: DaoReplicaAway
        expr: min by (application) (dao_replica_reachable) == 0
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: A replica does not respond
          description: "The replica of {{ $labels.application }} does not respond. All reads go to the primary."
          runbook: docs/runbooks/replica-lag.md
      # The chart records how old the last backup may be. If nothing does, no backups are expected.
      - alert: DaoBackupOverdue
        expr: max(dao_backup_age_seconds) > on () max(dao_expected_backup_age_seconds)
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Backups fail or are not made
          description: "The last good backup is {{ $value | humanizeDuration }} old."
          runbook: docs/runbooks/backup-overdue.md
      - alert: DaoClockOff
        expr: abs(dao_clock_offset_seconds) > 1
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: A clock is wrong
          description: "{{ $labels.application }} on {{ $labels.instance }} differs from the primary by {{ $value | humanizeDuration }}. Votes use the clock of the primary, tokens the clock of the instance."
          runbook: docs/runbooks/clock-offset.md
      - alert: DaoConnectionsShort
        expr: max by (application, instance, datasource) (agroal_awaiting_count) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Requests wait for a database connection
          description: "{{ $value }} threads of {{ $labels.application }} on {{ $labels.instance }} wait for a connection to {{ $labels.datasource }}."
          runbook: docs/runbooks/overload.md
      - alert: DaoRedisAway
        expr: sum by (application) (rate(dao_redis_call_seconds_count{outcome="failed"}[5m])) > 0.1
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Calls to Redis fail
          description: "{{ $value | humanize }} calls per second of {{ $labels.application }} fail."
          runbook: docs/runbooks/redis-down.md

  - name: dao-processes
    rules:
      - alert: DaoRequestsTurnedAway
        expr: sum by (service) (rate(dao_gateway_shed_total[5m])) > 1
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Requests are refused
          description: "{{ $value | humanize }} requests per second to {{ $labels.service }} are refused with 503, because the service is overloaded."
          runbook: docs/runbooks/overload.md
      - alert: DaoCallersLimited
        expr: sum by (kind, scope) (rate(dao_gateway_rate_limited_total[5m])) > 1
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: Callers are over their limit
          description: "{{ $value | humanize }} requests per second get 429 from the limit {{ $labels.kind }}-per-{{ $labels.scope }}."
          runbook: docs/runbooks/callers-limited.md
      - alert: DaoSignInsTurnedAway
        expr: sum(rate(dao_logins_total{outcome="overloaded"}[5m])) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Sign-ins are refused
          description: "{{ $value | humanize }} sign-ins per second are refused, because all threads for password checks are busy."
          runbook: docs/runbooks/overload.md
      - alert: DaoHeapFull
        expr: max by (application, instance) (jvm_memory_usage_after_gc{area="heap"}) > 0.9
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: A heap is almost full
          description: "{{ $labels.application }} on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap after a garbage collection."
          runbook: docs/runbooks/resources.md
      - alert: DaoServiceUnreachable
        expr: sum by (service) (dao_gateway_instances{readiness="ready", service!~"notification-service|media-service"}) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: A service has no ready instance
          description: "No gateway has a ready instance of {{ $labels.service }}."
          runbook: docs/runbooks/instance-down.md
      # Without these, notifications and mail are late, or pictures and files are missing, and nothing else.
      - alert: DaoServiceUnreachable
        expr: sum by (service) (dao_gateway_instances{readiness="ready", service=~"notification-service|media-service"}) == 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Notifications or files have no ready instance
          description: "No gateway has a ready instance of {{ $labels.service }}. The rest of the platform works."
          runbook: docs/runbooks/instance-down.md
      - alert: DaoInstanceDown
        expr: up == 0 and on (job, instance) max_over_time(process_uptime_seconds{application=~"gateway|.+-service"}[1h])
        for: 3m
        labels:
          severity: ticket
        annotations:
          summary: A process does not respond
          description: "Prometheus cannot read the metrics of {{ $labels.instance }} ({{ $labels.job }})."
          runbook: docs/runbooks/instance-down.md
      - alert: DaoServiceAbsent
        expr: |
          absent(process_uptime_seconds{application="gateway"})
          or absent(process_uptime_seconds{application="user-service"})
          or absent(process_uptime_seconds{application="proposal-service"})
          or absent(process_uptime_seconds{application="voting-service"})
        for: 3m
        labels:
          severity: page
        annotations:
          summary: A service is not running
          description: "No instance of {{ $labels.application }} is running, or Prometheus cannot find it."
          runbook: docs/runbooks/instance-down.md
      - alert: DaoServiceAbsent
        expr: |
          absent(process_uptime_seconds{application="notification-service"})
          or absent(process_uptime_seconds{application="media-service"})
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: Notifications or files are not running
          description: "No instance of {{ $labels.application }} is running, or Prometheus cannot find it. The rest of the platform works."
          runbook: docs/runbooks/instance-down.md
      - alert: DaoRestarts
        expr: changes(process_start_time_seconds{application=~"gateway|.+-service"}[30m]) > 2
        labels:
          severity: ticket
        annotations:
          summary: A process keeps restarting
          description: "{{ $labels.application }} on {{ $labels.instance }} started {{ $value }} times in the last 30 minutes."
          runbook: docs/runbooks/instance-down.md
