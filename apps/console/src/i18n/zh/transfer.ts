import type { MessageId } from '@kontiki/transfer';

/** The messages of `@kontiki/transfer`, which has the English ones. */
export const transfer: Readonly<Record<MessageId, string>> = {
  'transfer.alias': '第 {line} 行：锚点 {name} 未在此别名之前定义；以 * 开头的文本请加引号',
  'transfer.base64': '第 {line} 行：不是有效的 base64',
  'transfer.deep': '第 {line} 行：映射和列表的嵌套超过 {max} 层；请将该值写成文本',
  'transfer.duplicate': '第 {line} 行：键 {key} 在第 {first} 行有另一个值；请删除其中之一',
  'transfer.empty': '文件为空',
  'transfer.emptyKey': '第 {line} 行：键不能为空',
  'transfer.encoding': '第 {line} 行：文件既不是 UTF-8 也不是 UTF-16；请另存为 UTF-8',
  'transfer.escapes':
    '第 {line} 行：{key} 中的反斜杠可能是名称的一部分，也可能是早期导出文件的转义；请选择格式 plain 或 escaped',
  'transfer.expanded': '文件中的值太多，或别名和嵌套名称重复过多；请拆分文件',
  'transfer.field': '第 {line} 行：此处不支持字段 {name}，其内容会丢失；请删除它',
  'transfer.fileSize': '文件超过 {max} 字节；请拆分文件，或用快照复制整个集群',
  'transfer.json': '第 {line} 行第 {column} 列：不是有效的 JSON；此处应为 {expected}',
  'transfer.jsonEnd': '第 {line} 行：文件在 JSON 中途结束；文件是否完整？',
  'transfer.jsonString':
    '第 {line} 行第 {column} 列：此文本不是有效的 JSON；请在同一行结束它，并将反斜杠写作 \\\\、制表符写作 \\t',
  'transfer.keyCount': '文件中的键超过 {max} 个；请拆分文件，或用快照复制整个集群',
  'transfer.keysOnly': '所有键都没有值，与 get --keys-only 的输出相同；若仍要写入空值，请选择格式 etcd',
  'transfer.listValues': '这些值可能是文本，也可能是 base64；文本请选择格式 plain，base64 请选择 consul',
  'transfer.noBreakSpace': '第 {line} 行：YAML 不把不换行空格当作空格；请替换它，或给文本加引号',
  'transfer.note.base64': '只含名称 base64 的映射按其编码的字节写入：{count}',
  'transfer.note.flags': '带有 Consul flags 的键写入时不保留 flags：{count}',
  'transfer.note.json': '列表和空映射以 JSON 写入，各占一个键：{count}',
  'transfer.note.lease': '原有租约的键不会获得该租约，因此新建的键不会过期：{count}',
  'transfer.note.null': 'null 写为空值：{count}',
  'transfer.note.partial': '该文件只是更长范围的第一部分：读取时设置了数量限制。',
  'transfer.quota': '导入需要 {bytes} 字节，而配额只剩 {free}；请压缩，或调高 --quota-backend-bytes',
  'transfer.shape': '第 {line} 行：此处应为 {expected}',
  'transfer.surrogate': '第 {line} 行：文本含有半个代理对，UTF-8 无法存储；字节请用 base64 书写',
  'transfer.tag': '第 {line} 行：未知的标签 {name}；请给该值加引号',
  'transfer.valueSize':
    '第 {line} 行：写入 {key} 需要 {bytes} 字节，而一个请求最多 {max}；请缩短它，或调高 --max-request-bytes',
  'transfer.version': '该文件是版本 {version} 的导出文件；请用更新的版本导入',
  'transfer.yaml': '第 {line} 行：不是有效的 YAML：{reason}',
  'transfer.yamlSize': 'YAML 文件最多 {max} 字节；请拆分文件，或转换为 JSON',
};
