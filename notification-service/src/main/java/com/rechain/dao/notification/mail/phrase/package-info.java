/** The texts of mails and pages, in the languages that the platform speaks. */
@NullMarked
package com.rechain.dao.notification.mail.phrase;

import org.jspecify.annotations.NullMarked;
