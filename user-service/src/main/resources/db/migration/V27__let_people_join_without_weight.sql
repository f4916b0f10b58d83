-- Whether new members get weight 0 instead of 1 where no admin or invitation names a weight.
ALTER TABLE space
    ADD COLUMN join_without_weight BOOLEAN NOT NULL DEFAULT FALSE;
