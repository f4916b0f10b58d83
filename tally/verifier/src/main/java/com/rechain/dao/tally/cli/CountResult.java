package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The command line's report on a vote file after counting it.
 *
 * @param result the result with everything that led to it, and the rejected ballots
 * @param warning sentences about rejected ballots and how the file was read; may be empty
 */
record CountResult(ObjectNode result, String warning) {}
