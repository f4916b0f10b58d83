-- Whether the link in a mail about a vote lets its holder vote. Spaces that exist keep asking for a sign-in.
ALTER TABLE space
    ADD COLUMN ballot_links BOOLEAN NOT NULL DEFAULT FALSE;
