-- Until then the box is not closed: an instance still checks the proofs of ballots that it has received in time.
ALTER TABLE secret_election
    ADD COLUMN checking_until DATETIME(6) NULL;
