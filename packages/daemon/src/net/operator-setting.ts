/**
 * The HTTP/2 setting with which `kontikictl` asks for a member that refuses other gRPC clients. It grants no
 * permission, and other servers ignore it. @see RFC 9113 §6.5.2
 */
export const OPERATOR_SETTING = 0xf04b;

/** The connection preface and the header of the SETTINGS frame come first. */
const FIRST_SETTING_OFFSET = 24 + 9;

/** Whether {@link OPERATOR_SETTING} is the first setting in the first bytes of an HTTP/2 connection. */
export function hasOperatorSetting(head: Uint8Array): boolean {
  const [high = 0, low = 0] = head.subarray(FIRST_SETTING_OFFSET);
  return high * 256 + low === OPERATOR_SETTING;
}
