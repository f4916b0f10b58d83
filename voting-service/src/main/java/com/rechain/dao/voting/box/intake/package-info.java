/**
 * Takes in the events of other services. Events about proposals create, move and cancel ballot
 * boxes.
 */
@NullMarked
package com.rechain.dao.voting.box.intake;

import org.jspecify.annotations.NullMarked;
