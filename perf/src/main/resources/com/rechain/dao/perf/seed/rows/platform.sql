-- The tables that every service has.
INSERT INTO inbox (aggregate_id, consumer, event_id, seen_at) VALUES ($first, 'seed', $id, $past);
INSERT INTO idempotency_key (scope_id, caller_id, request_key, request_hash, status, created_at)
VALUES ($space, $id, 'seed-${number}', UNHEX(SHA2($id, 256)), 204, $future);
