-- Until when the file stays for another person who has sent it too, and may not have saved their text yet.
ALTER TABLE file
    ADD COLUMN shared_until DATETIME(6) NULL;
