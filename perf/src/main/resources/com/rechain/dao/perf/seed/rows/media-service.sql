-- No row needs content in the storage: the files are removed, and the uploads have no parts yet.
PER SPACE INSERT INTO space (id, visibility, closed, as_of) VALUES ($space, 'PUBLIC', FALSE, $past);
PER SPACE INSERT INTO space_usage (space_id, bytes) VALUES ($space, 0);
INSERT INTO daily_usage (account_id, day, bytes) VALUES ($id, DATE($past), 1000);
INSERT INTO file (hash, id, space_id, uploader_id, name, content_type, bytes, state, created_at)
VALUES (LOWER(HEX($id)), $id, $space, $first, 'report.pdf', 'application/pdf', 1000, 'REMOVED', $past);
INSERT INTO upload (id, account_id, space_id, name, length, created_at) VALUES ($id, $id, $space, 'report.pdf', 1000, $future);
INSERT INTO discarded_content (id, due_at) VALUES ($id, $future);
