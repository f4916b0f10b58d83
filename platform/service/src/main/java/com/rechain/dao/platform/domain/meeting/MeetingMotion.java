package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/** The text of a motion at a meeting, with the rules under which it is voted on. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingMotion(MeetingText text, MeetingRules voting) {}
