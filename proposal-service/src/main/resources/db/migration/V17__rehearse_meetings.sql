-- Rehearsals are left out of calendars and most lists, and deleted after a day.
ALTER TABLE meeting
    ADD COLUMN rehearsal BOOLEAN NOT NULL DEFAULT FALSE,
    ADD INDEX ix_meeting_rehearsal_created_at (rehearsal, created_at);
