/** A user's id: `0x` and 40 lowercase hex digits. */
export type Address = string;

/** A chat's id: 64 lowercase hex digits. */
export type ChatId = string;

/** 64 lowercase hex digits. The id does not change when the message is sent. */
export type MessageId = string;

/** Unix milliseconds. */
export type Time = number;

/** A `data:` URL of the small picture of a person or group. Its header has been checked. */
export type PictureUrl = string;

export interface Period {
  readonly from: Time;
  readonly to: Time;
}
