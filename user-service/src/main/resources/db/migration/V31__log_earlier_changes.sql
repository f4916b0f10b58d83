-- Fills change_entry from the ledger, the audit log and the versions of settings. The ids follow from the rows, so this can
-- run again after an interruption. A conversion to other decimals has the time of a row of weight_scale, and is no change.
INSERT IGNORE INTO change_entry (space_id, changed_at, id, kind, account_id, changed_by, value_before, value_after)
SELECT c.space_id, c.effective_at, UNHEX(LEFT(SHA2(CONCAT(HEX(c.space_id), HEX(c.account_id), c.effective_at), 256), 32)),
    'WEIGHT', c.account_id, c.set_by, c.weight_before, c.weight
FROM (
    SELECT space_id, account_id, effective_at, weight, source, set_by,
        LAG(weight) OVER (PARTITION BY space_id, account_id ORDER BY effective_at) AS weight_before
    FROM weight_checkpoint
) c
WHERE (c.source IN ('SET', 'IMPORTED') OR (c.source = 'LEFT' AND c.set_by <> c.account_id))
    AND c.weight <> COALESCE(c.weight_before, 1)
    AND NOT EXISTS (SELECT 1 FROM weight_scale s WHERE s.space_id = c.space_id AND s.effective_at = c.effective_at);

INSERT IGNORE INTO change_entry (space_id, changed_at, id, kind, account_id, changed_by, proposal_id, value_before, value_after)
SELECT e.space_id, e.recorded_at, e.id, 'ROLE', e.account_id, a.id, IF(a.id IS NULL, e.actor_id, NULL),
    JSON_UNQUOTE(JSON_EXTRACT(e.details, '$.before')), JSON_UNQUOTE(JSON_EXTRACT(e.details, '$.after'))
FROM audit_entry e LEFT JOIN account a ON a.id = e.actor_id
WHERE e.kind = 'ROLE_CHANGED';

INSERT IGNORE INTO change_entry (space_id, changed_at, id, kind, changed_by, proposal_id, value_before, value_after)
SELECT v.space_id, v.set_at, UNHEX(LEFT(SHA2(CONCAT(HEX(v.space_id), v.version), 256), 32)),
    'RULES', v.set_by, v.proposal_id, v.version - 1, v.version
FROM space_settings v JOIN space p ON p.id = v.space_id
WHERE v.set_at <> p.created_at
    AND NOT EXISTS (SELECT 1 FROM weight_scale s WHERE s.space_id = v.space_id AND s.effective_at = v.set_at);
