# The tables that need no volume for the check of query plans, each with the reason. The seed must fill all others.
former_operator_handle: Has at most the handles of the setting dao.operators.
heartbeat: Has one row for each of the 16 lanes.
installation: Has one row, which describes the installation.
invitation_mail_report: A queue that is emptied at once, and only read in the order of its primary key.
log_entry: Only the sequencer may write it. It fills the table from the seeded rows of log_queue.
log_head: Has one row, the signed state of the log.
log_key: Has one row for each key that has signed the log.
log_node: Only the sequencer may write it, one row for 256 entries. It is only read by ranges of its primary key.
log_queue: A queue that the sequencer empties at once, also of the seeded rows.
mail_sending: Has one row, the state of the mail queue.
outbox: A queue that is emptied at once. Seeded rows would be sent as events.
outbox_lease: Has one row for each of the 16 lanes.
platform_operator: Has one row for each operator of the platform.
proposal_sort_counter: Has one row, the number of the last change.
signing_key: Has the few keys that sign access tokens; old ones are deleted.
signing_key_rotation: Has one row, which the rotation of keys locks.
