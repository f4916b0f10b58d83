-- A member's role or weight before and after a change. Weights are decimal numbers, as people read them.
ALTER TABLE notification
    ADD COLUMN value_before VARCHAR(40) CHARACTER SET ascii COLLATE ascii_bin NULL,
    ADD COLUMN value_after  VARCHAR(40) CHARACTER SET ascii COLLATE ascii_bin NULL;
