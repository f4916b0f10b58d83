-- The votes of a rehearsal are in no list of a voter's ballots, and no auditor reads them.
ALTER TABLE box ADD COLUMN rehearsal BOOLEAN NOT NULL DEFAULT FALSE;
