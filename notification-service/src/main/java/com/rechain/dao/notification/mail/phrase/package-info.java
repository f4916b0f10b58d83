/** The texts of mails and pages, in all supported languages. */
@NullMarked
package com.rechain.dao.notification.mail.phrase;

import org.jspecify.annotations.NullMarked;
