/**
 * Mail links over HTTP: the JSON API for the web app, and the URLs in mails, which redirect to the
 * app. Opening a link changes nothing, because mail clients open links automatically.
 */
@NullMarked
package com.rechain.dao.user.identity.link.page;

import org.jspecify.annotations.NullMarked;
