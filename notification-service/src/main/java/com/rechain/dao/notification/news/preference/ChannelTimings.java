package com.rechain.dao.notification.news.preference;

/** When a notification is delivered in the app, and when by mail. */
public record ChannelTimings(Timing app, Timing mail) {}
