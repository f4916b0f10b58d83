/** Writes mails in the language of their readers, as text and as HTML. */
@NullMarked
package com.rechain.dao.notification.mail.render;

import org.jspecify.annotations.NullMarked;
