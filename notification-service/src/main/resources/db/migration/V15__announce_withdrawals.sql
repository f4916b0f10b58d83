-- Becomes the reason of each notification: the name of a candidate who has withdrawn.
ALTER TABLE announcement ADD COLUMN reason VARCHAR(500) CHARACTER SET utf8mb4 NULL;
