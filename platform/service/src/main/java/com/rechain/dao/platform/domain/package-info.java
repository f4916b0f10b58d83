/**
 * The concepts of this product that several services share: spaces, members, weights, the use of
 * files, personal data, and the clients of our services. The lower layers do not depend on them.
 */
@NullMarked
package com.rechain.dao.platform.domain;

import org.jspecify.annotations.NullMarked;
