-- VETOED or CANCELED if the proposal was stopped after its result. The outcome of the vote stays as it was counted.
ALTER TABLE box
    ADD COLUMN stopped_as VARCHAR(16) CHARACTER SET ascii COLLATE ascii_bin NULL;
