package com.rechain.dao.proposal.comment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.proposal.comment.discussion.DiscussionView;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A page of comments, and whether more can be added. */
@JsonInclude(JsonInclude.Include.ALWAYS)
@Schema(name = "CommentPage")
record CommentPage(
        List<CommentView> items, @Nullable String nextCursor, DiscussionView discussion) {}
