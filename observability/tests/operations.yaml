# For each alert, one case in which it fires and one in which it does not.
rule_files:
  - ../rules/recording.yaml
  - ../rules/operations.yaml
evaluation_interval: 1m
tests:
  - name: all recounts match the counters
    interval: 1m
    input_series:
      - series: dao_tally_counter_mismatches_total{application="voting-service", instance="v:9000"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTallyHeld", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a recount differs from the counters
    interval: 1m
    input_series:
      - series: dao_tally_counter_mismatches_total{application="voting-service", instance="v:9000"}
        values: 0x10 1x10
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTallyHeld", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - &page {labels: '{severity="page"}', value: 1}

  - name: entries get their place in the log at once
    interval: 1m
    input_series:
      - series: dao_log_oldest_age_seconds{application="voting-service", instance="v:9000"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLogBehind", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the log does not grow
    interval: 1m
    input_series:
      - series: dao_log_oldest_age_seconds{application="voting-service", instance="v:9000"}
        values: 0+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLogBehind", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - &ticket {labels: '{severity="ticket"}', value: 1}

  - name: a witness is away for a moment
    interval: 1m
    input_series:
      - series: dao_log_witnesses_failing{application="voting-service", instance="v:9000"}
        values: 0x15 1x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoWitnessFails", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a witness keeps refusing
    interval: 1m
    input_series:
      - series: dao_log_witnesses_failing{application="voting-service", instance="v:9000"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoWitnessFails", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: decrypting fails once
    interval: 1m
    input_series:
      - series: dao_secret_closing_failures_total{application="voting-service", instance="v:9000"}
        values: 0x15 1x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoSecretVoteStuck", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: decrypting keeps failing
    interval: 1m
    input_series:
      - series: dao_secret_closing_failures_total{application="voting-service", instance="v:9000"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoSecretVoteStuck", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*page]

  - name: ballots are accepted and repeated
    interval: 1m
    input_series:
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="accepted"}
        values: 0+500x20
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="replayed"}
        values: 0+5x20
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="overloaded"}
        values: 7x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVotesTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the queue is full
    interval: 1m
    input_series:
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="overloaded"}
        values: 0+5x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVotesTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*page]

  - name: no ballot fails
    interval: 1m
    input_series:
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="failed"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVotesFail", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: one ballot fails
    interval: 1m
    input_series:
      - series: dao_ballots_total{application="voting-service", instance="v:9000", outcome="failed"}
        values: 0x15 1x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoVotesFail", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: three live updates in a hundred are late
    interval: 1m
    input_series:
      - series: dao_streams_delay_seconds_count{application="voting-service", instance="v:9000"}
        values: 0+100x40
      - series: dao_streams_delay_seconds_bucket{application="voting-service", instance="v:9000", le="2.0"}
        values: 0+97x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLiveVotesLate", alertstate="firing"})
        eval_time: 40m
        exp_samples: []

  - name: one live update in ten is late
    interval: 1m
    input_series:
      - series: dao_streams_delay_seconds_count{application="voting-service", instance="v:9000"}
        values: 0+100x40
      - series: dao_streams_delay_seconds_bucket{application="voting-service", instance="v:9000", le="2.0"}
        values: 0+90x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLiveVotesLate", alertstate="firing"})
        eval_time: 40m
        exp_samples: [*ticket]

  - name: one person watches too many votes
    interval: 1m
    input_series:
      - series: dao_streams_refused_total{application="voting-service", instance="v:9000", reason="caller_full"}
        values: 0+9x40
      - series: dao_streams_refused_total{application="voting-service", instance="v:9000", reason="instance_full"}
        values: 0x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLiveVotesTurnedAway", alertstate="firing"})
        eval_time: 40m
        exp_samples: []

  - name: an instance has as many live streams as it may have
    interval: 1m
    input_series:
      - series: dao_streams_refused_total{application="voting-service", instance="v:9000", reason="instance_full"}
        values: 0+9x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoLiveVotesTurnedAway", alertstate="firing"})
        eval_time: 40m
        exp_samples: [*ticket]

  - name: a start waits a minute
    interval: 1m
    input_series:
      - series: dao_proposals_scheduler_lag_seconds{application="proposal-service"}
        values: 60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoProposalStartsLate", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a start waits 61 seconds
    interval: 1m
    input_series:
      - series: dao_proposals_scheduler_lag_seconds{application="proposal-service"}
        values: 61x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoProposalStartsLate", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: every action succeeds
    interval: 1m
    input_series:
      - series: dao_proposals_total{application="proposal-service", instance="p:9000", transition="faltered"}
        values: 3x20
      - series: dao_proposals_total{application="proposal-service", instance="p:9000", transition="executed"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoExecutionFaltered", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: an action fails
    interval: 1m
    input_series:
      - series: dao_proposals_total{application="proposal-service", instance="p:9000", transition="faltered"}
        values: 3x10 4x10
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoExecutionFaltered", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: an electorate failed twice
    interval: 1m
    input_series:
      - series: dao_electorates_total{application="voting-service", instance="v:9000", outcome="failed"}
        values: 0x10 2x10
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoElectorateFails", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: an electorate fails every minute
    interval: 1m
    input_series:
      - series: dao_electorates_total{application="voting-service", instance="v:9000", outcome="failed"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoElectorateFails", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: an event waits thirty seconds
    interval: 1m
    input_series:
      - series: dao_outbox_oldest_age_seconds{application="user-service", instance="u:9000"}
        values: 30x20
      - series: dao_outbox_oldest_age_seconds{application="user-service", instance="w:9000"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoOutboxWaits", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: an event waits 31 seconds
    interval: 1m
    input_series:
      - series: dao_outbox_oldest_age_seconds{application="user-service", instance="u:9000"}
        values: 31x20
      - series: dao_outbox_oldest_age_seconds{application="user-service", instance="w:9000"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoOutboxWaits", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: an event waits 301 seconds
    interval: 1m
    input_series:
      - series: dao_outbox_oldest_age_seconds{application="user-service", instance="u:9000"}
        values: 301x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoOutboxWaits", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket, *page]

  - name: a consumer is 1000 events behind
    interval: 1m
    input_series:
      - series: kafka_consumer_fetch_manager_records_lag_max{application="voting-service", client_id="kafka-consumer-user-events"}
        values: 1000x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoConsumerLags", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a consumer is 1001 events behind
    interval: 1m
    input_series:
      - series: kafka_consumer_fetch_manager_records_lag_max{application="voting-service", client_id="kafka-consumer-user-events"}
        values: 1001x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoConsumerLags", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: a consumer is 20001 events behind
    interval: 1m
    input_series:
      - series: kafka_consumer_fetch_manager_records_lag_max{application="voting-service", client_id="kafka-consumer-user-events"}
        values: 20001x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoConsumerLags", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket, *page]

  - name: a dead letter of yesterday
    interval: 1m
    input_series:
      - series: dao_events_dead_total{application="voting-service", instance="v:9000", topic="user-events"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDeadLetters", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: an event goes to the dead letters
    interval: 1m
    input_series:
      - series: dao_events_dead_total{application="voting-service", instance="v:9000", topic="user-events"}
        values: 0x15 1x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDeadLetters", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: the replica is two seconds behind
    interval: 1m
    input_series:
      - series: dao_replica_lag_seconds{application="voting-service", instance="v:9000"}
        values: 2x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoReplicaLags", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the replica is three seconds behind
    interval: 1m
    input_series:
      - series: dao_replica_lag_seconds{application="voting-service", instance="v:9000"}
        values: 3x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoReplicaLags", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: the replica responds
    interval: 1m
    input_series:
      - series: dao_replica_reachable{application="voting-service", instance="v:9000"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoReplicaAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the replica does not respond
    interval: 1m
    input_series:
      - series: dao_replica_reachable{application="voting-service", instance="v:9000"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoReplicaAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: the clock is half a second off
    interval: 1m
    input_series:
      - series: dao_clock_offset_seconds{application="voting-service", instance="v:9000"}
        values: 0.5x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoClockOff", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the clock is two seconds behind
    interval: 1m
    input_series:
      - series: dao_clock_offset_seconds{application="voting-service", instance="v:9000"}
        values: -2x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoClockOff", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: no thread waits for a connection
    interval: 1m
    input_series:
      - series: agroal_awaiting_count{application="voting-service", instance="v:9000", datasource="default"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoConnectionsShort", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: three threads wait for connections
    interval: 1m
    input_series:
      - series: agroal_awaiting_count{application="voting-service", instance="v:9000", datasource="default"}
        values: 3x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoConnectionsShort", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: few calls to Redis fail
    interval: 1m
    input_series:
      - series: dao_redis_call_seconds_count{application="voting-service", instance="v:9000", outcome="failed"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRedisAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a call to Redis fails every second
    interval: 1m
    input_series:
      - series: dao_redis_call_seconds_count{application="voting-service", instance="v:9000", outcome="failed"}
        values: 0+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRedisAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: few requests are refused
    interval: 1m
    input_series:
      - series: dao_gateway_shed_total{application="gateway", instance="g:9000", service="proposal-service", priority="export", where="service"}
        values: 0+10x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRequestsTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: many requests are refused
    interval: 1m
    input_series:
      - series: dao_gateway_shed_total{application="gateway", instance="g:9000", service="proposal-service", priority="export", where="service"}
        values: 0+300x20
      - series: dao_gateway_shed_total{application="gateway", instance="g:9000", service="proposal-service", priority="list", where="service"}
        values: 0+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRequestsTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: a script meets its limit for two minutes
    interval: 1m
    input_series:
      - series: dao_gateway_rate_limited_total{application="gateway", instance="g:9000", kind="writes", scope="program"}
        values: 0x5 0+3000x2 6000x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoCallersLimited", alertstate="firing"})
        eval_time: 13m
        exp_samples: []

  - name: an account floods
    interval: 1m
    input_series:
      - series: dao_gateway_rate_limited_total{application="gateway", instance="g:9000", kind="posts", scope="account"}
        values: 0+3000x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoCallersLimited", alertstate="firing"})
        eval_time: 13m
        exp_samples: [*ticket]

  - name: sign-ins succeed and fail
    interval: 1m
    input_series:
      - series: dao_logins_total{application="user-service", instance="u:9000", outcome="succeeded"}
        values: 0+30x20
      - series: dao_logins_total{application="user-service", instance="u:9000", outcome="overloaded"}
        values: 4x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoSignInsTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: all threads for password checks are busy
    interval: 1m
    input_series:
      - series: dao_logins_total{application="user-service", instance="u:9000", outcome="overloaded"}
        values: 0+30x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoSignInsTurnedAway", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: the heap is 90 % full after a collection
    interval: 1m
    input_series:
      - series: jvm_memory_usage_after_gc{application="voting-service", instance="v:9000", area="heap", pool="long-lived"}
        values: 0.9x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoHeapFull", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: the heap is 91 % full after a collection
    interval: 1m
    input_series:
      - series: jvm_memory_usage_after_gc{application="voting-service", instance="v:9000", area="heap", pool="long-lived"}
        values: 0.91x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoHeapFull", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: one of two gateways knows a ready instance
    interval: 1m
    input_series:
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="voting-service", readiness="ready"}
        values: 0x20
      - series: dao_gateway_instances{application="gateway", instance="h:9000", service="voting-service", readiness="ready"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: no gateway knows a ready instance
    interval: 1m
    input_series:
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="voting-service", readiness="ready"}
        values: 0x20
      - series: dao_gateway_instances{application="gateway", instance="h:9000", service="voting-service", readiness="ready"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*page]

  - name: no gateway knows a ready instance of notification-service
    interval: 1m
    input_series:
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="notification-service", readiness="ready"}
        values: 0x20
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="voting-service", readiness="ready"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: mail is paused for a few minutes
    interval: 1m
    input_series:
      - series: dao_mail_paused{application="notification-service", instance="n:9000"}
        values: 0x28 1x6
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMailPaused", alertstate="firing"})
        eval_time: 35m
        exp_samples: []

  - name: mail stays paused, although one gets through
    interval: 1m
    input_series:
      - series: dao_mail_paused{application="notification-service", instance="n:9000"}
        values: 0x14 1x14 0 1x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMailPaused", alertstate="firing"})
        eval_time: 35m
        exp_samples: [*ticket]

  - name: one mail waits for its second try while others are sent
    interval: 1m
    input_series:
      - series: dao_mail_waiting{application="notification-service", instance="n:9000"}
        values: 1x60
      - series: dao_mail_total{application="notification-service", instance="n:9000", outcome="SENT"}
        values: 0+1x60
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMailWaits", alertstate="firing"})
        eval_time: 60m
        exp_samples: []

  - name: mails wait and none is sent
    interval: 1m
    input_series:
      - series: dao_mail_waiting{application="notification-service", instance="n:9000"}
        values: 0+3x60
      - series: dao_mail_total{application="notification-service", instance="n:9000", outcome="DELAYED"}
        values: 0+3x60
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoMailWaits", alertstate="firing"})
        eval_time: 60m
        exp_samples: [*ticket]

  - name: media-service is not running
    interval: 1m
    input_series:
      - series: process_uptime_seconds{application="gateway", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="user-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="proposal-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="voting-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="notification-service", instance="x:9000"}
        values: 60+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceAbsent", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: no gateway knows a ready instance of media-service
    interval: 1m
    input_series:
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="media-service", readiness="ready"}
        values: 0x20
      - series: dao_gateway_instances{application="gateway", instance="g:9000", service="voting-service", readiness="ready"}
        values: 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: one upload in fifty fails, and bad files are refused
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="201", outcome="SUCCESS"}
        values: 0+50x30
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="503", outcome="SERVER_ERROR"}
        values: 0+1x30
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="422", outcome="CLIENT_ERROR"}
        values: 0+50x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadsFail", alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: one upload in five fails when it is continued
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="201", outcome="SUCCESS"}
        values: 0+4x30
      - series: http_server_requests_seconds_count{application="gateway", method="PATCH", uri="/api/v1/uploads/*", status="503", outcome="SERVER_ERROR"}
        values: 0+1x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoUploadsFail", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: uploads were refused for lack of space two hours ago
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="507", outcome="SERVER_ERROR"}
        values: 0x10 4x180
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFileStorageFull", alertstate="firing"})
        eval_time: 180m
        exp_samples: []

  - name: the first upload is refused for lack of space
    interval: 1m
    input_series:
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="201", outcome="SUCCESS"}
        values: 0+4x60
      - series: http_server_requests_seconds_count{application="gateway", method="POST", uri="/api/v1/uploads", status="507", outcome="SERVER_ERROR"}
        values: _x20 1x40
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoFileStorageFull", alertstate="firing"})
        eval_time: 30m
        exp_samples: [*ticket]

  - name: a damaged picture ends a process
    interval: 1m
    input_series:
      - series: dao_media_decoders_lost_total{application="media-service", instance="m:9000"}
        values: 0x10 1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDecodersLost", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a process is lost every minute
    interval: 1m
    input_series:
      - series: dao_media_decoders_lost_total{application="media-service", instance="m:9000"}
        values: 0+1x30
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoDecodersLost", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: last night's backup is there
    interval: 1m
    input_series:
      - series: dao_backup_age_seconds{application="notification-service", instance="n:9000"}
        values: 86400+60x60
      - series: dao_expected_backup_age_seconds
        values: 108000x60
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoBackupOverdue", alertstate="firing"})
        eval_time: 60m
        exp_samples: []

  - name: there is no backup, and none is expected
    interval: 1m
    input_series:
      - series: dao_backup_age_seconds{application="notification-service", instance="n:9000"}
        values: 8640000+60x60
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoBackupOverdue", alertstate="firing"})
        eval_time: 60m
        exp_samples: []

  - name: last night's backup has failed
    interval: 1m
    input_series:
      - series: dao_backup_age_seconds{application="notification-service", instance="n:9000"}
        values: 107000+60x60
      - series: dao_expected_backup_age_seconds
        values: 108000x60
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoBackupOverdue", alertstate="firing"})
        eval_time: 60m
        exp_samples: [*ticket]

  - name: a process of another system does not respond
    interval: 1m
    input_series:
      - series: up{job="dao", instance="other:80"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoInstanceDown", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: one of two processes stops responding
    interval: 1m
    input_series:
      - series: up{job="dao", instance="a:9000"}
        values: 1x10 0x10
      - series: process_uptime_seconds{job="dao", application="voting-service", instance="a:9000"}
        values: 60+60x10 _x10
      - series: up{job="dao", instance="b:9000"}
        values: 1x20
      - series: process_uptime_seconds{job="dao", application="voting-service", instance="b:9000"}
        values: 60+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoInstanceDown", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: all services are running
    interval: 1m
    input_series:
      - series: process_uptime_seconds{application="gateway", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="user-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="proposal-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="voting-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="notification-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="media-service", instance="x:9000"}
        values: 60+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceAbsent", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: notification-service is not running
    interval: 1m
    input_series:
      - series: process_uptime_seconds{application="media-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="gateway", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="user-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="proposal-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="voting-service", instance="x:9000"}
        values: 60+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceAbsent", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: voting-service is not running
    interval: 1m
    input_series:
      - series: process_uptime_seconds{application="gateway", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="notification-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="media-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="user-service", instance="x:9000"}
        values: 60+60x20
      - series: process_uptime_seconds{application="proposal-service", instance="x:9000"}
        values: 60+60x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoServiceAbsent", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*page]

  - name: a process started twice
    interval: 1m
    input_series:
      - series: process_start_time_seconds{application="voting-service", instance="v:9000"}
        values: 100x5 400x5 700x10
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRestarts", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a process starts every five minutes
    interval: 1m
    input_series:
      - series: process_start_time_seconds{application="voting-service", instance="v:9000"}
        values: 100x5 400x5 700x5 1000x5
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoRestarts", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: one node fails and the next answers
    interval: 1m
    input_series:
      - series: dao_chain_calls_seconds_count{chain="1", node="1", outcome="failed"}
        values: 0+1x20
      - series: dao_chain_calls_seconds_count{chain="1", node="2", outcome="ok"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoChainUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: only the nodes of another chain answer
    interval: 1m
    input_series:
      - series: dao_chain_calls_seconds_count{chain="1", node="1", outcome="failed"}
        values: 0+1x20
      - series: dao_chain_calls_seconds_count{chain="1", node="1", outcome="ok"}
        values: 9x20
      - series: dao_chain_calls_seconds_count{chain="10", node="1", outcome="ok"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoChainUnreachable", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*page]

  - name: a reading failed for a minute
    interval: 1m
    input_series:
      - series: dao_token_readings_total{chain="1", kind="vote", outcome="failed"}
        values: 0x12 6x8
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTokenReadingStalls", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a reading fails every minute
    interval: 1m
    input_series:
      - series: dao_token_readings_total{chain="1", kind="vote", outcome="failed"}
        values: 0+1x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTokenReadingStalls", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]

  - name: a token vote waits for its block
    interval: 1m
    input_series:
      - series: dao_electorates_total{outcome="waiting"}
        values: 0+9x20
      - series: dao_electorates_total{outcome="canceled"}
        values: 0x20
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTokenVoteCanceled", alertstate="firing"})
        eval_time: 20m
        exp_samples: []

  - name: a token vote is canceled
    interval: 1m
    input_series:
      - series: dao_electorates_total{outcome="canceled"}
        values: 0x10 1x10
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertname="DaoTokenVoteCanceled", alertstate="firing"})
        eval_time: 20m
        exp_samples: [*ticket]
