export type ErrnoCode =
  | 'ENOENT'
  | 'EACCES'
  | 'EEXIST'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'ENOTEMPTY'
  | 'ENAMETOOLONG'
  | 'EBADF'
  | 'EPIPE'
  | 'EINVAL'
  | 'EROFS'
  | 'EPERM'
  | 'ESRCH'
  | 'ECHILD'
  | 'ENOSPC'
  | 'ELOOP'
  | 'ENOEXEC'
  | 'EBUSY'
  | 'EXDEV'
  | 'ECONNREFUSED'
  | 'ENXIO';

/** A failed kernel call. `message` is the text of strerror: `No such file or directory`. */
export class Errno extends Error {
  readonly code: ErrnoCode;

  constructor(code: ErrnoCode, message = errnoText[code]) {
    super(message);
    this.code = code;
  }
}

const errnoText: Record<ErrnoCode, string> = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EEXIST: 'File exists',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  ENOTEMPTY: 'Directory not empty',
  ENAMETOOLONG: 'File name too long',
  EBADF: 'Bad file descriptor',
  EPIPE: 'Broken pipe',
  EINVAL: 'Invalid argument',
  EROFS: 'Read-only file system',
  EPERM: 'Operation not permitted',
  ESRCH: 'No such process',
  ECHILD: 'No child processes',
  ENOSPC: 'No space left on device',
  ELOOP: 'Too many levels of symbolic links',
  ENOEXEC: 'Exec format error',
  EBUSY: 'Device or resource busy',
  EXDEV: 'Invalid cross-device link',
  ECONNREFUSED: 'Connection refused',
  ENXIO: 'No such device or address',
};
