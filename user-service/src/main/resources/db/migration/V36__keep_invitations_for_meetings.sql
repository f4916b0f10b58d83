-- Personal invitations last at least until then, because the notice of a meeting was sent.
ALTER TABLE roster ADD COLUMN invitations_until DATETIME(6) NULL;
