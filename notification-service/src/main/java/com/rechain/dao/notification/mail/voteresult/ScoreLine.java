package com.rechain.dao.notification.mail.voteresult;

/** An option with its score, as a mail shows it. */
public record ScoreLine(String label, String score, boolean won) {}
