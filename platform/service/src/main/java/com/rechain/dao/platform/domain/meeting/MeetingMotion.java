package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/** A text with the rules under which it is put to the vote. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingMotion(MeetingText text, MeetingRules voting) {}
