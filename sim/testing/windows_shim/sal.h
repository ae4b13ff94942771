#ifndef SIM_TESTING_WINDOWS_SHIM_SAL_H
#define SIM_TESTING_WINDOWS_SHIM_SAL_H
/* <sal.h> and other Windows annotations that gcc and clang do not know. */

#define VOID  void
#define CONST const
#define IN
#define OUT
#define OPTIONAL
#define FAR
#define CALLBACK
#define APIENTRY
#define STDAPICALLTYPE
#define FORCEINLINE static inline
#define __cdecl
#define __stdcall
#define __declspec(words)
#define __forceinline inline
#define __int64 long long

#define _In_
#define _In_z_
#define _In_opt_
#define _In_opt_z_
#define _In_reads_(count)
#define _In_reads_opt_(count)
#define _In_reads_bytes_(size)
#define _In_reads_bytes_opt_(size)
#define _Out_
#define _Out_opt_
#define _Out_writes_(count)
#define _Out_writes_opt_(count)
#define _Out_writes_z_(count)
#define _Out_writes_to_(count, written)
#define _Out_writes_to_opt_(count, written)
#define _Out_writes_bytes_(size)
#define _Out_writes_bytes_opt_(size)
#define _Out_writes_bytes_to_(size, written)
#define _Out_writes_bytes_to_opt_(size, written)
#define _Outptr_
#define _Outptr_opt_
#define _Outptr_result_maybenull_
#define _Inout_
#define _Inout_opt_
#define _Inout_updates_(count)
#define _Inout_updates_bytes_(size)
#define _Deref_out_
#define _Deref_out_opt_
#define _Ret_maybenull_
#define _Ret_notnull_
#define _Success_(condition)
#define _Check_return_
#define _Must_inspect_result_
#define _Printf_format_string_
#define _Null_terminated_
#define _Reserved_
#define _Use_decl_annotations_
#define _When_(condition, words)
#define _Acquires_lock_(lock)
#define _Releases_lock_(lock)

#ifndef __cplusplus /* parameters of libstdc++ are called the same */
#define __in
#define __in_opt
#define __out
#define __out_opt
#define __inout
#define __inout_opt
#define __deref_out
#define __in_ecount(count)
#define __in_bcount(size)
#define __out_ecount(count)
#define __out_bcount(size)
#endif

#endif
