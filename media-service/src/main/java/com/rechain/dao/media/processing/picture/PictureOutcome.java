package com.rechain.dao.media.processing.picture;

/** The result of encoding an uploaded picture. */
public sealed interface PictureOutcome permits EncodedPicture, PictureRefusal {}
